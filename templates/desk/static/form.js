// Answers that were changed are not left behind: going on keeps them first and shows what they come to.
const form = document.querySelector("main form");
let changed = false;

form.addEventListener("input", () => (changed = true));
form.addEventListener("submit", () => (changed = false));
addEventListener("click", (event) => {
  if (!changed || !event.target.closest("main a.button")) return;
  event.preventDefault();
  form.requestSubmit();
});
addEventListener("beforeunload", (event) => {
  if (changed) event.preventDefault();
});
