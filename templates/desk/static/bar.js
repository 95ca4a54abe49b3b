// What stands below the ballot: its choices against the seats, the keys that can be pressed, a field for words.
import { escaped } from "./view.js";

export function withKeys(text) {
  return text.replace(/([：\s])(\d) /g, "$1<kbd>$2</kbd> ");
}

export function dots(ballot) {
  const { form } = ballot;
  const shown = Array.from({ length: Math.max(form.seats, ballot.chosen) }, (_, at) =>
    `<i class="${at >= ballot.chosen ? "open" : at >= form.seats ? "over" : ""}"></i>`);
  return `<span class="dots" aria-hidden="true">${shown.join("")}</span>`;
}

export function hints(ballot) {
  const { form } = ballot, { words } = form;
  const count = form.candidates.length, two = count > 9 ? "0" : "";
  const firstPress = form.pair ? "pen_paper" : "pen_read";
  const pen = ballot.rest || ballot.pen !== "approve" ? `pen_${ballot.pen}` : firstPress;
  const shown = [[`${two}1`, ""], [count, words[pen]], [".", words.key_blank], [`${two}0`, words.key_sparse], ["*", words.key_which], ["+", form.positions ? words.key_write : ""], ["/", words.key_void], ["⌫", words.key_again],
    ["-", form.pair ? "" : words.key_before], ["G", form.pair ? "" : words.key_jump], ["Enter", words.key_next]];
  const [first, ...others] = shown;
  return `<span><kbd>${first[0]}</kbd>–${others.filter(([, text]) => text).map(([name, text]) => `<kbd>${name}</kbd> ${text}</span>`).join("<span>")}`;
}

// Asks for words in the bar; resolves to null when the typist leaves it with Esc.
export function askIn(bar, label, options = []) {
  bar.className = "bar ask";
  bar.innerHTML = `<label>${label} <input id="asked" list="known" autocomplete="off"></label><datalist id="known">${options.map((name) => `<option>${escaped(name)}</option>`).join("")}</datalist>`;
  const field = bar.querySelector("input");
  field.focus();
  return new Promise((resolve) => {
    const answer = (words) => {
      field.remove(); // the next keys are the ballot's again
      resolve(words);
    };
    let plain = false;
    field.addEventListener("keydown", (event) => {
      event.stopPropagation();
      if (event.isComposing) return;
      const text = field.value.replace(/[*＊]/g, "").trim(); // an input method writes the key into the field
      if (event.key === "*") {
        event.preventDefault();
        plain = true;
      } else if (event.key === "Enter" && text) answer([text, plain || text !== field.value.trim()]);
      else if (event.key === "Escape") answer(null);
    });
  });
}
