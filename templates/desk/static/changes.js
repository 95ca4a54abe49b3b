// In what a typed ballot differs from other entries of the same paper.

// Each part of a ballot: what it is called, and how an entry has it in words.
function parts(form) {
  const { words } = form;
  const written = (one) => one.names.map(([name, sign]) => `${name} ${words[sign] ?? words.unsigned}`).join(" ");
  return [...form.candidates.map((name, at) => [name, (one) => words[one.cells[at]]]), [words.key_write, written]];
}

// Where `mine` is as none of the `others`. The signs on a void ballot count for nothing.
export function unlikeAll(form, mine, others) {
  const compared = [[form.words.key_void, (one) => Boolean(one.void)], ...(mine.void ? [] : parts(form))];
  return compared.filter(([, of]) => others.every((one) => of(one) !== of(mine))).map(([name]) => name);
}

// A key pressed again takes its sign back, so whoever types a whole ballot over the old one changes what was right.
export function changes(form, before, after) {
  return [...parts(form), [form.words.key_void, (one) => one.void]]
    .filter(([, of]) => of(before) !== of(after))
    .map(([name, of]) => `${name} ${of(before) || "—"} → ${of(after) || "—"}`);
}
