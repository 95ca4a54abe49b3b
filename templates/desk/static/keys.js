// Which key was meant: by its character or, with an input method on or NumLock off, by its place on the keyboard.
const FULL_WIDTH = "０１２３４５６７８９．＊＋－／。、×÷";
const HALF_WIDTH = "0123456789.*+-/./*/";
const PLACES = {
  Period: ".", NumpadDecimal: ".", Slash: "/", NumpadDivide: "/", Minus: "-", NumpadSubtract: "-",
  NumpadAdd: "+", NumpadMultiply: "*", NumpadEnter: "Enter", Enter: "Enter", Backspace: "Backspace", Delete: "Delete", KeyG: "g", Escape: "Esc",
};

export function meant(event) {
  if ((event.ctrlKey || event.metaKey) && event.code === "KeyZ") return "Ctrl+Z";
  if (event.ctrlKey || event.altKey || event.metaKey) return "";
  const place = event.code || "";
  if (/^Numpad[0-9]$/.test(place)) return place.slice(-1);
  const key = FULL_WIDTH.includes(event.key) ? HALF_WIDTH[FULL_WIDTH.indexOf(event.key)] : event.key;
  if (/^[0-9.*+/-]$/.test(key) || key === "Enter" || key === "Backspace") return key;
  if (key === "=" ) return "+";
  if (event.shiftKey && place === "Digit8") return "*";
  if (event.shiftKey && place === "Equal") return "+";
  if (/^Digit[0-9]$/.test(place) && !event.shiftKey) return place.slice(-1);
  return PLACES[place] || "";
}
