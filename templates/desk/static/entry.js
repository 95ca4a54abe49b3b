// Typing paper ballots: keys go through one queue, and the next ballot appears when the last one is on the disk.
import { Ballot } from "./ballot.js";
import { askIn, dots, hints, withKeys } from "./bar.js";
import { changes, unlikeAll } from "./changes.js";
import { meant } from "./keys.js";
import { BallotView, escaped } from "./view.js";
import { sayer } from "./words.js";

const at = (id) => document.getElementById(id);
const form = JSON.parse(at("form").textContent);
const words = form.words;
const page = document.body;
const view = new BallotView(at("ballot"), form);
const ballot = new Ballot(form, form.start);
const waiting = [];
const warned = new Set(); // what was said against this settlement already
const sentKey = `sent ${form.ballots}`;
let number = form.next, typed = form.typed, slip = newSlip(), replace = false, busy = false, note = "";
let draft = null; // the ballot in the typist's hand, while an earlier one is looked at
let recalled = ""; // that earlier one as it is kept
let seen = null; // and in which line: another page may replace that meanwhile
let last = 0; // the last new ballot of this page: the number below may be that of another page
let failed = ""; // why the ballot on the screen was not saved; the next one's keys must not mark it
let leaving = false; // a ballot is settled, and the page makes way for the next
let held = false; // it was changed, and is not left before the typist says whether that stands
let stage = isDone() ? "done" : "typing"; // "done" at the last ballot
let passed = false; // keys pressed after the last ballot kept nothing: whoever looks at the paper alone must learn it

const said = sayer(words);

function isDone() {
  return Boolean(form.collected) && typed === form.collected && number > typed; // none was left out among them
}

function isChanged() {
  return replace && JSON.stringify(ballot.asJson()) !== recalled;
}

function beyond() {
  return form.collected && typed > form.collected ? said("beyond", { more: typed - form.collected }) : "";
}

function newSlip() {
  return Array.from(crypto.getRandomValues(new Uint8Array(8)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function draw() {
  view.draw(ballot.cells, ballot.start || ballot.rest === "approve" ? ballot.rest : "");
  page.classList.toggle("void", Boolean(ballot.reason));
  at("number").textContent = page.dataset.next = number;
  at("written").innerHTML = ballot.names.map(([name, sign]) => `<span>${escaped(name)} ${escaped(form.signs[sign] || words.unsigned)}</span>`).join("");
  const [kind, text] = told();
  at("bar").className = `bar ${kind}`;
  at("bar").innerHTML = `${["", "few"].includes(kind) && !ballot.reason ? dots(ballot) : ""}<span>${ballot.waits && !ballot.stray ? withKeys(text) : text}</span>`;
  at("hints").innerHTML = hints(ballot);
}

function told() {
  const place = ballot.place === undefined ? "" : form.candidates[ballot.place];
  if (stage === "done") return passed ? ["stop", said("passed", { count: typed })] : ["done", said("done", { count: typed })];
  if (failed) return ["stop", escaped(failed)];
  if (held) return ["stop", said("unsaved", { number })];
  if (ballot.stray) return ["stop", said(ballot.stray.why, ballot.stray)];
  if (ballot.waits === "count") return ["stop", said(ballot.doubted && !ballot.sure ? "doubted" : "count", { count: ballot.chosen })];
  if (ballot.waits === "rest") return ["ask", said("rest", { count: ballot.unread.length })];
  if (ballot.idle) return ["ask", said("idle")];
  if (ballot.waits === "place") return ["ask", said("place")];
  if (ballot.waits === "which") return ["ask", said("which", { name: escaped(place) })];
  if (ballot.waits === "void") return ["ask", `${said("void")} ${form.reasons.map((reason, at) => `${at + 1} ${reason}`).join("　")}`];
  const voided = ballot.reason && said("is_void", { reason: `${ballot.reason} ${escaped(ballot.remark)}` });
  if (note || voided) return ["ask", [escaped(note), voided].filter(Boolean).join("　")];
  if (form.pair && ballot.unread.length === form.candidates.length) return ["ask", said("paper", { number })];
  const few = ballot.chosen < form.seats && !ballot.unread.length;
  return [few ? "few" : "", said(ballot.start || form.pair ? "chosen" : "called", { count: ballot.chosen })];
}

// Where half are crossed out, a ballot typed the wrong way round is valid too: no count of choices would stop it.
function whoseKeys() {
  return form.start && 2 * form.seats === form.candidates.length ? said("crosses") : "";
}

// Keys that wait already were meant for the field, which was not there yet: afterwards they would mark the ballot.
function ask(label, options) {
  const early = waiting.splice(0).length;
  return askIn(at("bar"), early ? `${said("early")} ${label}` : label, options);
}

async function take(pressed) {
  if (leaving) return;
  if (failed) return afterFailure(pressed);
  if (stage === "done" && !["-", "g", "+"].includes(pressed)) return void (passed = true);
  passed = false;
  const leaves = ["-", "g"].includes(pressed);
  if (held) {
    if (!["+", "Backspace"].includes(pressed)) return; // the number meant for G, and its Enter, must not mark this ballot
    held = false;
    return pressed === "+" ? take("Enter") : recall(number, true);
  }
  if (leaves && !ballot.waits && isChanged()) return void (held = true);
  if (pressed === "-" && !form.pair && !ballot.waits) return recall((!replace && last) || number - 1);
  if (pressed === "g" && !form.pair && !ballot.waits) return jump();
  if (stage === "done") return void (stage = "typing");
  const asked = note;
  note = "";
  if (pressed === "Delete" && replace && !form.pair) return strike(asked);
  if (pressed === "Backspace") warned.clear();
  const wanted = ballot.press(pressed);
  if (wanted === "write") {
    const answer = await ask(said("name"), form.known);
    if (answer) ballot.names.push([answer[0], answer[1] ? "" : "approve"]);
  } else if (wanted === "remark") {
    const answer = await ask(said("remark"));
    if (answer) ballot.remark = answer[0];
    else ballot.reason = "";
  } else if (wanted === "save") {
    const against = againstBoth() || otherWayRound();
    ballot.waits = ballot.digits = ""; // whatever is said next must be seen
    if (against && !warned.has(against)) note = against;
    else await save();
    warned.add(against);
  }
}

// Enter sends the same ballot again, which the desk keeps once.
async function afterFailure(pressed) {
  if (!["Enter", "Backspace"].includes(pressed)) return void (passed = true);
  failed = "";
  if (pressed === "Backspace") return take(pressed);
  const count = typed;
  await save(true);
  if (passed && (typed !== count || !note)) note = said("unheard", { number });
}

// What the third entry has as neither typist has it is looked at twice.
function againstBoth() {
  const typists = Object.values(form.pair ?? {}).filter(Boolean);
  const names = typists.length < 2 ? [] : unlikeAll(form, ballot.asJson(), typists);
  return names.length ? said("against", { names: names.join("、") }) : "";
}

// Here a key approves, which at the entry page opposes. Where a ballot is as valid either way, it is read back.
function otherWayRound() {
  const alike = form.pair && (form.candidates.length === 1 || 2 * form.seats === form.candidates.length);
  const names = alike && !ballot.reason ? form.candidates.filter((_, at) => ballot.cells[at] === "approve") : [];
  return names.length ? said("read_back", { names: names.join("、") }) : "";
}

// A ballot that was typed twice: the second press strikes it out.
async function strike(asked) {
  const sure = said("strike", { number });
  if (asked !== sure) return void (note = sure);
  const answer = await post(`${form.ballots}/${number}/strike?known=${form.renumbered}`, {});
  if (answer.problems) note = why(answer);
  else if (answer.taken) renumbered(answer);
  else {
    const struck = number;
    last = 0;
    [typed, number, replace, form.renumbered] = [answer.typed, answer.next, false, answer.renumbered];
    ballot.clear();
    if (draft) Object.assign(ballot, draft.state);
    draft = null;
    stage = isDone() ? "done" : "typing";
    at("saved").textContent = said("struck", { number: struck });
  }
}

// The numbers are others than this page knew: nothing is replaced by guess.
function renumbered(answer) {
  note = said("renumbered", { number });
  last = 0;
  ballot.clear();
  [number, replace, form.renumbered] = [answer.next, false, answer.renumbered];
}

async function jump() {
  const answer = await ask(said("jump"));
  const digits = answer?.[0].normalize("NFKC") ?? "";
  if (/^\d{1,6}$/.test(digits)) await recall(Number(digits), true);
  else if (answer) ballot.refuse(`G ${escaped(answer[0])}`);
}

// Resolves to the ballot of a number or the last below it, to null without any, to undefined when the desk is gone.
async function asKept(wanted) {
  try {
    return (await (await fetch(`${form.ballots}/${wanted}`)).json()).ballot;
  } catch {
    note = said("closed", { number });
  }
}

async function recall(wanted, exact = false) {
  const kept = await asKept(wanted);
  if (kept === undefined) return;
  if (!replace && stage === "typing") draft = { number, state: ballot.state };
  if (kept && (!exact || kept.number === wanted)) {
    ballot.fill(kept);
    recalled = JSON.stringify(ballot.asJson());
    [number, seen, replace, stage] = [kept.number, kept.line, true, "typing"];
    note = said("kept", { number });
  } else if (exact && wanted > 0) {
    ballot.clear();
    if (draft?.number === wanted) Object.assign(ballot, draft.state);
    [number, replace, stage, note] = [wanted, false, "typing", ""];
  }
}

// Of a ballot that was sent when the desk went away nobody was told; the next page says what became of it.
function before() {
  const sent = JSON.parse(localStorage.getItem(sentKey) || "null");
  localStorage.removeItem(sentKey);
  return sent ? said(sent.slip === form.last ? "was_saved" : sent.replace ? "was_not_changed" : "was_lost", sent) : form.told ?? "";
}

async function save(again = false) {
  const sent = { ...ballot.asJson(), number, slip, replace, seen, candidates: form.candidates, signs: form.signs };
  for (;;) {
    at("saved").textContent = "";
    localStorage.setItem(sentKey, JSON.stringify({ number, slip, replace }));
    const answer = await post(form.ballots, { ...sent, number, renumbered: form.renumbered });
    if (answer.taken && (replace || form.pair)) return overtaken(answer);
    if (answer.taken && again && answer.renumbered === form.renumbered) return typedSince(answer);
    if (answer.taken) sent.shared = answer.renumbered === form.renumbered;
    if (answer.taken) [number, form.renumbered] = [answer.next, answer.renumbered]; // another page is typing too: this paper is the next one
    else if (answer.saved) {
      if (answer.saved !== sent.number) note = said(sent.shared ? "moved" : "shifted", { number: answer.saved });
      return next(answer);
    } else {
      failed = why(answer);
      return;
    }
  }
}

// Whoever is told that a ballot was not saved types it again, in a new page. This one's Enter must not add it once more.
function typedSince(answer) {
  localStorage.removeItem(sentKey);
  note = said("typed_since", { number, next: answer.next });
  [number, slip, last, waiting.length] = [answer.next, newSlip(), 0, 0];
  ballot.clear();
}

// This very paper was saved by another page meanwhile. It is no other paper for that, and people say which is right.
async function overtaken(answer) {
  localStorage.removeItem(sentKey);
  if (form.pair) {
    const kept = await asKept(number), mine = ballot.asJson();
    if (!kept) return;
    if (["cells", "names", "void"].every((part) => String(kept[part]) === String(mine[part]))) return next();
    [seen, replace, note] = [kept.line, true, said("settled", { number })];
  } else if (answer.renumbered === form.renumbered) {
    await recall(number, true);
    note = said("changed", { number });
  } else renumbered(answer);
  waiting.length = 0; // keys that were pressed before it was said are no answer
}

function why(answer) {
  return answer.problems.map((one) => `${one.found} ${one.remedy}`).join("；");
}

async function post(address, sent) {
  try {
    const answer = await fetch(address, {
      method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(sent),
    });
    if (answer.ok || answer.status === 409) return await answer.json();
    return { problems: [{ found: said("closed", { number }), remedy: "" }] };
  } catch {
    return { problems: [{ found: said("lost", { number }), remedy: "" }] };
  }
}

function next(answer) {
  localStorage.removeItem(sentKey);
  leaving = Boolean(form.pair);
  if (leaving) return location.reload();
  const bundles = Math.floor(typed / form.bundle);
  typed = answer.typed;
  page.dataset.saved = Math.max(answer.saved, page.dataset.saved);
  at("saved").textContent = said("saved", { number: answer.saved });
  const mended = replace ? changes(form, JSON.parse(recalled), ballot.asJson()) : [];
  const shown = mended.slice(0, 3).join("、") + (mended.length > 3 ? "…" : "");
  if (shown) at("saved").append(`　${said("mended", { changes: shown })}`);
  if (!replace) last = answer.saved;
  if (!replace && answer.next < answer.saved) note ||= said("wrapped", { number: answer.next });
  [number, slip, replace] = [answer.next, newSlip(), false];
  ballot.doubted = !ballot.reason && ballot.chosen > form.seats;
  ballot.clear();
  if (draft?.number === number) Object.assign(ballot, draft.state);
  draft = null;
  if (isDone()) stage = "done";
  note ||= beyond();
  if (Math.floor(typed / form.bundle) > bundles) note ||= said("bundle", { count: typed }); // the next ballot's keys count already
}

async function press(pressed) {
  waiting.push(pressed);
  if (busy) return;
  busy = true;
  try {
    while (waiting.length) {
      await take(waiting.shift());
      draw();
    }
  } finally {
    busy = false;
  }
}

addEventListener("keydown", (event) => {
  const pressed = meant(event);
  if (!pressed || event.target.matches("input")) return;
  if (at("asked")) return at("asked").focus(); // the field was left; keys must not pile up unseen behind it
  event.preventDefault();
  if (!event.repeat || pressed === "-") press(pressed); // a key held down would mark and unmark, or save again
});
// A tap on a name is its number, but where a number is counted on the paper.
at("ballot").addEventListener("click", (event) => {
  const key = event.target.closest(".person")?.querySelector("kbd").textContent ?? "";
  if (stage === "typing" && !at("asked") && ["", "place"].includes(ballot.waits)) [...key].forEach(press);
});
addEventListener("beforeunload", (event) => {
  if (!leaving && (replace ? isChanged() : ballot.begun)) event.preventDefault();
});
note = before() || beyond() || whoseKeys();
draw();
