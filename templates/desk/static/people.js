// Candidates are kept as they are typed; how they stand on the ballot shows at once.
const form = document.querySelector("form");
let sending = Promise.resolve();

function keep() {
  sending = sending.then(async () => {
    const answer = await fetch(location.pathname, { method: "POST", body: new URLSearchParams(new FormData(form)) });
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    for (const part of document.querySelectorAll(".standing")) part.replaceWith(page.getElementById(part.id) ?? part);
    if (!answer.ok) document.getElementById("problems").scrollIntoView();
  }).catch(() => {}); // the button sends all of it again, and says what went wrong
}

form.addEventListener("change", keep);

// A block copied from a spreadsheet is spread over the cells from the one it is pasted into; what has no cell is said.
form.addEventListener("paste", (event) => {
  const sheet = event.target.closest(".sheet");
  const rows = block(event.clipboardData.getData("text"));
  if (!sheet || (rows.length < 2 && rows[0].length < 2)) return;
  event.preventDefault();
  const headings = [...sheet.rows[0].cells].map((cell) => bare(cell.textContent));
  const [first, column] = [event.target.closest("tr").rowIndex, event.target.closest("td").cellIndex];
  const own = rows[0].some((cell) => headings.includes(bare(cell))) ? rows.shift().map(bare) : null;
  const columns = own?.map((cell, at) => (own.indexOf(cell) === at ? headings.indexOf(cell) : -1));
  const numbered = !own && !column && rows.every((cells) => cells.length > 1 && /^\d*$/.test(cells[0].trim()));
  const left = [];
  const named = columns ? columns.indexOf(0) : column ? -1 : Number(numbered);
  if (named >= 0) follow(sheet, first, rows.map((cells) => cells[named] ?? ""));
  rows.forEach((cells, at) => {
    const line = sheet.rows[first + at] ?? added(sheet);
    cells.slice(numbered ? 1 : 0).forEach((text, cell) => {
      const field = line.cells[columns ? columns[cell] : column + cell]?.firstElementChild;
      if (field) field.value = text.trim();
      else if (text.trim() && own?.[cell] !== "序号") (left[cell] ??= new Set()).add(text.trim());
    });
  });
  const whole = first === 1 && (columns ? columns.includes(0) : !column); // a new list in the place of the old
  const below = [...sheet.rows].slice(first + rows.length).map((line) => line.cells[0].firstElementChild.value.trim());
  const notice = sheet.previousElementSibling;
  tell(notice, left.flatMap((texts, at) => `${own?.[at] ?? ""}“${[...texts].join("、")}”`).join("；"));
  tell(notice.previousElementSibling, whole ? below.filter(Boolean).join("、") : "");
  keep();
});

// Names pasted in another order take their posts and remarks along: 已退出 must not fall on the next one.
function follow(sheet, first, names) {
  const fields = (line) => [...line.querySelectorAll("input")];
  const before = [...sheet.rows].slice(1).map((line) => fields(line).map((field) => field.value));
  const pasted = names.map(bare), free = new Set(before);
  pasted.forEach((name, at) => {
    const here = before[first + at - 1] ?? [""];
    const own = name && [here, ...free].find((cells) => free.has(cells) && bare(cells[0]) === name);
    free.delete(own);
    if (!own && !pasted.includes(bare(here[0]))) return; // a name was put right
    fields(sheet.rows[first + at] ?? added(sheet)).forEach((field, cell) => (field.value = own?.[cell] ?? ""));
  });
}

function tell(notice, what) {
  notice.querySelector("span").textContent = what;
  notice.hidden = !what;
  notice.scrollIntoView({ block: "nearest" });
}

// A cell with a line break in it comes in quotation marks.
function block(text) {
  const inLines = text.replace(/(^|[\t\n])"((?:[^"\t]|"")*\n(?:[^"\t]|"")*)"(?=[\t\r\n]|$)/g,
    (_, before, cell) => before + cell.replace(/\r?\n/g, " ").replaceAll('""', '"'));
  return inLines.replace(/\r?\n$/, "").split(/\r?\n/).map((line) => line.split("\t"));
}

function bare(heading) {
  return heading.replace(/\s/g, "").replace(/^候选人(姓名)?$/, "姓名");
}

// Enter and the arrows move as in a spreadsheet; with an input method on, they belong to it.
form.addEventListener("keydown", (event) => {
  const by = { Enter: 1, ArrowDown: 1, ArrowUp: -1 }[event.key];
  const cell = event.target.closest(".sheet td");
  if (!by || !cell || event.isComposing) return;
  event.preventDefault();
  const sheet = cell.closest(".sheet"), at = cell.parentElement.rowIndex + by;
  if (at > 0) (sheet.rows[at] ?? added(sheet)).cells[cell.cellIndex].firstElementChild.focus();
});

function added(sheet) {
  const last = sheet.rows[sheet.rows.length - 1];
  const line = last.cloneNode(true);
  for (const field of line.querySelectorAll("input")) {
    const [contest, row, column] = field.name.split(".");
    field.name = `${contest}.${Number(row) + 1}.${column}`;
    field.value = "";
  }
  last.after(line);
  return line;
}
