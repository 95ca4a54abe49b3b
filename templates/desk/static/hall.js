// The hall's screen: it draws what the server lets the hall see, and turns its pages.
import { Tally } from "./strokes.js";
import { escaped, spread } from "./view.js";
import { sayer } from "./words.js";

const TURN = 8000; // how long a page stands
const CALLED = 60000; // a contest whose ballots came in within this time keeps the screen
const MOST_LETTERS = 7; // longer names are set narrower
const at = (id) => document.getElementById(id);
const data = JSON.parse(at("data").textContent);
const said = sayer(data.words);
let contests = data.contests, stale = "", shown = 0, turned = Date.now();
const heard = new Map();

const typed = ({ typed, collected }) =>
  said(collected === null ? "typed_only" : "typed", { typed: `<strong>${typed}</strong>`, collected });

// The pages in turn: of a contest that is being called alone, else of all; where no votes are shown there is one page.
function pages() {
  const open = contests.flatMap((contest) => (contest.pages ?? []).map((people, page) => ({ contest, people, page })));
  const called = open.filter(({ contest }) => Date.now() - (heard.get(contest.office) ?? -Infinity) < CALLED);
  return called.length ? called : open;
}

function draw() {
  const all = pages();
  shown %= Math.max(1, all.length);
  document.body.classList.toggle("closed", !all.length);
  if (all.length) drawVotes(all[shown], all.length);
  else drawProgress();
  const contest = all[shown]?.contest;
  at("official").textContent = contest?.code ? said("code", contest) : said("official");
  if (stale) at("note").textContent = said(stale);
}

function drawProgress() {
  const done = contests.length && contests.every((contest) => contest.collected && contest.typed >= contest.collected);
  const begun = contests.some((contest) => contest.typed);
  at("head").innerHTML = `<h1>${said(done ? "complete" : begun ? "counting" : "waiting")}</h1>`;
  at("board").innerHTML = contests.map((contest) => `<section><h2>${escaped(contest.office)}</h2>
    <p>${typed(contest)}</p>${contest.collected ? `<progress value="${contest.typed}" max="${contest.collected}"></progress>` : ""}</section>`).join("");
  at("note").textContent = said("stay");
}

function drawVotes({ contest, people, page }) {
  const turns = contest.pages.length > 1 ? said("page", { page: page + 1, pages: contest.pages.length }) : "";
  at("head").innerHTML = `<h1>${escaped(contest.office)}</h1><span>${said("seats", contest)}</span><span>${turns}</span>
    <span class="push">${typed(contest)}</span>`;
  at("board").innerHTML = people.map(({ name, votes }) =>
    `<div class="row"><b class="name"><span>${escaped(spread(name))}</span></b><svg aria-hidden="true"></svg><b class="votes">${votes}</b></div>`).join("");
  at("board").style.setProperty("--rows", contest.pages[0].length);
  const letters = contest.pages.flat().map(({ name }) => name.length);
  at("board").style.setProperty("--letters", Math.min(Math.max(3, ...letters), MOST_LETTERS));
  at("note").textContent = [said("stroke"), contest.need === null ? "" : said("line", contest)].join("　　");
  fitNames();
  drawStrokes(contest, people);
}

// A long name is made narrower, never lower.
function fitNames() {
  for (const name of document.querySelectorAll(".name span")) {
    const room = name.parentElement.clientWidth / name.offsetWidth;
    name.style.transform = room < 1 ? `scaleX(${room})` : "";
  }
}

function drawStrokes(contest, people) {
  const drawings = [...document.querySelectorAll(".row svg")];
  const { width, height } = drawings[0].getBoundingClientRect();
  const most = Math.max(contest.collected ?? 0, contest.need ?? 0, ...contest.pages.flat().map(({ votes }) => votes));
  const tally = new Tally(width, height, most);
  drawings.forEach((drawing, row) => {
    const { votes, newest } = people[row];
    drawing.innerHTML = `<rect width="${votes ? tally.reach(votes) : 0}" height="${height}"/>
      <path d="${tally.path(0, votes - newest)}"/><path class="newest" d="${tally.path(votes - newest, votes)}"/>`;
    drawing.style.setProperty("--pen", `${Math.max(1, tally.size * 0.09)}px`);
  });
  if (contest.need === null) return;
  const line = document.createElement("i");
  line.className = "line";
  line.style.left = `${drawings[0].getBoundingClientRect().left + tally.reach(contest.need) + tally.size * 0.06}px`;
  at("board").append(line);
}

function take(news) {
  const before = new Map(contests.map((contest) => [contest.office, contest.typed]));
  for (const { office, typed } of news) if (before.has(office) && before.get(office) !== typed) heard.set(office, Date.now());
  contests = news;
  stale = "";
  draw();
}

function turn(by) {
  const count = Math.max(1, pages().length);
  shown = (shown + by + count) % count;
  turned = Date.now();
  draw();
}

const stream = new EventSource("events");
stream.onmessage = (event) => take(JSON.parse(event.data));
setInterval(async () => {
  if (Date.now() - turned >= TURN && pages().length > 1) turn(1);
  if (stream.readyState === EventSource.OPEN) return;
  try {
    const answer = await fetch("board");
    if (answer.ok) return take(await answer.json());
    stale = "restarted"; // its keys ended with the desk
  } catch {
    stale = "stale";
  }
  draw();
}, 1000);
addEventListener("keydown", ({ key }) => {
  if (["ArrowRight", "PageDown", " "].includes(key)) turn(1);
  if (["ArrowLeft", "PageUp"].includes(key)) turn(-1);
});
addEventListener("resize", draw);
document.fonts.ready.then(draw);
draw();
