// One layout for every paper. The content comes in as data and is never read as markup.
#let data = json(bytes(sys.inputs.data))
#let form = data.form
#let serif = data.serif
#let sans = data.sans
#let ink = if data.colour == "" { black } else { rgb(data.colour) }
#set document(title: data.title)
// A line is as high as its type, as in Word; what is between two lines makes up the pitch.
#set text(font: serif, lang: data.lang, region: data.region, hyphenate: false, top-edge: 0.88em, bottom-edge: -0.12em)
#set page(
  paper: "a4",
  flipped: form.landscape,
  margin: (top: form.top * 1mm, bottom: form.bottom * 1mm, left: form.left * 1mm, right: form.right * 1mm),
  header: if data.banner != "" { align(center, text(font: sans, size: 11pt, data.banner)) },
  background: if data.banner != "" {
    rotate(-35deg, text(font: sans, size: 150pt, fill: luma(90%), data.watermark))
  },
  footer-descent: 12%,
  footer: context {
    set text(size: 7.5pt)
    set par(leading: 3pt, spacing: 3pt, justify: false)
    if data.numbered_alone { align(center, text(size: 14pt)[— #counter(page).display() —]) }
    else { align(center)[— #counter(page).display() / #counter(page).final().first() —] }
    for line in data.foot { line; linebreak() }
  },
)
#show regex("[“”‘’]"): it => if data.lang == "zh" { it } else { text(features: ("pwid",), it) }
#show table.cell: set par(justify: false, leading: 0.3em, spacing: 0.3em)

#let named(lines) = lines.map(one => text(size: one.size * 1pt, one.text)).join(linebreak())
#let paragraph(it, form) = {
  let size = if it.role == "small" { 9pt } else if it.role == "loud" { (form.size + 2) * 1pt } else { form.size * 1pt }
  let face = if it.role in ("loud", "section") { sans } else { serif }
  let body = text(size: size, font: face, it.text)
  if it.role in ("body", "section") { par(first-line-indent: (amount: 2em, all: true), body) }
  else if it.role in ("centre", "order", "loud") { align(center, par(justify: false, body)) }
  else if it.role == "right" { align(right, par(justify: false, body)) }
  else { par(body) }
}
#let signatures(lines, stays) = block(breakable: false, sticky: stays, above: 1em, stack(
  spacing: 0.7em,
  ..lines.map(one => grid(
    columns: (auto, 1fr), column-gutter: 1em, align: bottom,
    [#one.at(0)#one.at(1)], line(start: (0pt, 1em), length: 100%, stroke: 0.5pt),
  )),
))
// The signing body centred over the date, the date four characters in from the right.
#let signed(it) = block(width: 100%, breakable: false, above: 1em, {
  align(right, pad(right: it.right * 1em, it.body))
  align(right, pad(right: 4em, it.date))
})
// What stands below a table and on its page: notes, signatures, the date.
#let closing(one, form) = {
  if one.kind == "signatures" { signatures(one.lines, false) }
  else if one.kind == "signed" { signed(one) }
  else { block(width: 100%, paragraph(one, form)) }
}
#let rows(it, form) = {
  let coded(one) = table.cell(colspan: one.span, align: right + horizon, inset: (x: 1.6mm, y: 1.2mm), grid(
    columns: (1fr, auto), gutter: 2mm, align: right + horizon,  // the words break, or they would reach into a box
    par(leading: 0.25em, justify: false, first-line-indent: 0pt, text(size: one.lines.first().size * 1pt, one.lines.first().text)),
    image(bytes(one.code.svg), width: one.code.width * 1mm),
  ))
  let cell(one, head) = if one.code != none { coded(one) } else { table.cell(
    colspan: one.span, align: (if one.prose { left } else { center }) + horizon, breakable: false, text(font: if head { sans } else { serif }, named(one.lines)),
  ) }
  // A row as high as hands need, and higher where a name takes more lines: the first cell holds a strut.
  let strutted(one, height) = table.cell(colspan: one.span, align: center + horizon, breakable: false, grid(
    columns: (0pt, 1fr), align: center + horizon,
    box(height: height * 1mm * form.scale - 2 * form.pad * 1pt - 0.3 * form.table * 1pt), named(one.lines),
  ))
  let made(row) = row.cells.enumerate().map(((at, one)) => {
    if at == 0 and row.height > 4 and one.code == none { strutted(one, row.height) } else { cell(one, row.head) }
  })
  let heads = it.rows.filter(row => row.head).map(made).flatten()
  let body = it.rows.filter(row => not row.head)
  let ruled(head, lines) = table(
    columns: it.widths.map(width => width * 1fr),
    inset: (x: 2pt, y: form.pad * 1pt + 0.15 * form.table * 1pt),
    stroke: if it.ruled { 0.5pt + ink } else { none },
    ..if head.len() > 0 { (table.header(..head),) },
    ..lines.map(made).flatten(),
  )
  if it.tail.len() == 0 { block(above: 4pt, below: 5pt, breakable: not it.together, ruled(heads, body)) }
  else if body.len() < 4 { block(above: 4pt, breakable: false, { ruled(heads, body); it.tail.map(one => closing(one, form)).join() }) }
  else {
    // Its last rows stand where its tail stands, and take the heading along to a new page.
    block(above: 4pt, below: 0pt, [#ruled(heads, body.slice(0, -2))#metadata(none)<part>])
    block(above: 0pt, breakable: false, {
      context {
        let above = query(selector(<part>).before(here()))
        let parted = above.len() > 0 and above.last().location().page() != here().page()
        ruled(if parted { heads } else { () }, body.slice(-2))
      }
      it.tail.map(one => closing(one, form)).join()
    })
  }
}
#let put(it, form) = {
  if it.kind == "title" {
    align(center, block(below: 6pt, sticky: true, {
      set par(leading: 0.35em, spacing: 0.35em, justify: false)
      set text(fill: ink)
      for one in it.lines { par(text(size: one.size * 1pt, one.text)) }
    }))
  } else if it.kind == "heading" {
    align(center, block(sticky: true, above: 9pt, below: 6pt, text(font: sans, it.text)))
  } else if it.kind == "paragraph" {
    if it.stays { block(sticky: true, width: 100%, paragraph(it, form)) } else { paragraph(it, form) }
  } else if it.kind == "table" {
    block(above: 4pt, below: 5pt, breakable: not it.together, sticky: it.together and it.stays, rows(it, form))
  } else if it.kind == "names" {
    block(above: 6pt, below: 6pt, grid(
      columns: (1fr,) * it.columns, row-gutter: (form.pitch - form.size) * 1pt,
      ..it.people.map(one => { set par(justify: false, leading: 0.2em); named(one) }),
    ))
  } else if it.kind == "signatures" { signatures(it.lines, it.stays) }
  else if it.kind == "signed" { signed(it) }
  else if it.kind == "code" { align(right, stack(dir: ltr, spacing: 6mm, ..it.svgs.map(svg => image(bytes(svg), width: 22mm)))) }
}
#for (at, page) in data.pages.enumerate() {
  if at > 0 { pagebreak(weak: true) }
  set text(size: page.form.size * 1pt)
  set par(leading: (page.form.pitch - page.form.size) * 1pt, spacing: (page.form.pitch - page.form.size) * 1pt, justify: true)
  for it in page.blocks { put(it, page.form) }
}
