// Deciding about a doubtful place by one key. The ballot is drawn as it is printed, the place in question marked.
import { meant } from "./keys.js";
import { BallotView } from "./view.js";

const BOUNCE = 700; // milliseconds

const ballot = document.getElementById("ballot");
if (ballot) {
  const form = JSON.parse(document.getElementById("form").textContent);
  new BallotView(ballot, form).draw(form.cells);
  ballot.children[form.candidates.indexOf(form.asked)]?.classList.add("asked");
}

if ("waits" in document.body.dataset) setTimeout(() => location.reload(), 10000); // ballots are still being typed
let sent = false; // a key pressed twice decides once
// ⌫ undoes what was just decided here. Another's ruling may be of a ballot that this page would never ask about again.
const own = JSON.parse(sessionStorage.getItem("decided") ?? "[]");
const placeOf = (form) => ["contest", "ballot", "column"].map((part) => form.elements[part]?.value).join("|");
const undo = document.querySelector("[data-key=Backspace]");
if (undo && !own.includes(placeOf(undo.form))) {
  delete undo.dataset.key; // a question would not do: whoever types goes on with Enter
  undo.querySelector("kbd").remove();
}
addEventListener("submit", (event) => {
  const { dataset, id } = event.target, place = placeOf(event.target);
  if (sent || (dataset.sure && !own.includes(place) && !confirm(dataset.sure))) return event.preventDefault();
  if (id === "decide") sessionStorage.setItem("decided", JSON.stringify([...own, place]));
  sent = true;
});
// The second click of a double one falls on the next page, whose buttons lie in the same places.
addEventListener("click", (event) => event.detail > 1 && event.target.closest("button") && event.preventDefault());
addEventListener("pageshow", () => (sent = false));
/** Whether a key follows itself so closely that nobody has read the page between: that is already the next place. */
function bounced(key) {
  const [last, then] = JSON.parse(sessionStorage.getItem("pressed") ?? "[]");
  if (last === key && Date.now() - then < BOUNCE) return true;
  sessionStorage.setItem("pressed", JSON.stringify([key, Date.now()]));
  return false;
}
addEventListener("keydown", (event) => {
  const field = event.target.closest?.("input");
  if (field) {
    if (event.key === "Enter" && field.id === "name" && !event.isComposing) document.querySelector("[name=read_as][value='']").click();
    if (event.key === "Enter" || event.key === "Escape") {
      event.preventDefault();
      field.blur();
    }
    return;
  }
  const key = meant(event);
  if (event.repeat || !key) return;
  const button = document.querySelector(`[data-key="${key}"]`);
  if (button && !sent) {
    if (!bounced(key)) button.click();
  } else if (key === "+") document.getElementById("name")?.focus();
  else return;
  event.preventDefault();
});
