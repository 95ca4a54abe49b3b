// One paper ballot while it is typed. `press` takes a key and changes it; nothing here knows of the page or the server.
const WHICH = { 1: "tick", 2: "two", 3: "unreadable" };
const CALLED = { approve: "oppose", oppose: "" };
const UNDOING = ["Esc", "Delete", "Ctrl+Z"]; // in a spreadsheet; nobody knows how much they are to take back
const REST = { 1: "approve", 2: "oppose", 3: "abstain" };

export class Ballot {
  // `start` is what a cell holds that nobody typed: "approve" where only what differs is typed, "" where all is read aloud.
  constructor(form, start = "approve") {
    this.form = form;
    this.start = start;
    this.doubted = false; // the ballot before had too many choices as well
    this.clear();
  }

  clear() {
    this.marks = this.form.candidates.map(() => "");
    this.rest = this.start;
    this.pen = this.usual;
    this.fresh = this.sure = false;
    this.idle = false; // Enter was pressed before anything was read
    this.names = [];
    this.reason = this.remark = this.digits = "";
    this.waits = ""; // "place" and "which" after *, "void" after /, "count" with too many choices, "rest" with cells unread
    this.stray = null; // keys that meant nothing, and the word for why
  }

  fill(kept) {
    this.clear();
    this.marks = kept.cells.map((cell) => (cell === this.start ? "" : cell)); // as if just typed: keys mean the same
    this.names = kept.names.map((pair) => [...pair]);
    this.reason = kept.void;
    this.remark = kept.remark;
  }

  // All that keys have made of it, to go on from later: `Object.assign` puts it back.
  get state() {
    return { ...this, marks: [...this.marks], names: [...this.names] };
  }

  get begun() {
    return this.marks.some(Boolean) || this.names.length > 0 || Boolean(this.reason) || this.rest !== this.start;
  }

  get cells() {
    return this.marks.map((mark) => mark || this.rest);
  }

  get chosen() {
    return [...this.cells, ...this.names.map(([, sign]) => sign)].filter((sign) => sign === "approve").length;
  }

  get unread() {
    return this.form.candidates.filter((_, at) => !this.cells[at]);
  }

  get usual() {
    return this.rest === "approve" ? "oppose" : "approve"; // what a digit marks
  }

  // Returns "save" when the ballot is ready, "write" when a name is to be written in, "remark" when a reason wants words.
  press(key) {
    const idle = this.idle;
    this.idle = false;
    if (key === "Backspace") this.clear();
    else if (idle && key === "*") this.waits = "rest";
    else if (this.stray) return "";
    else if (this.waits === "count") return this.countAgain(key);
    else if (this.waits === "rest") this.readRest(key);
    else if (this.waits === "which") this.markAs(key);
    else if (this.waits === "void") return this.makeVoid(key);
    else if (/^[0-9]$/.test(key)) this.digit(key);
    else return this.command(key);
    return "";
  }

  command(key) {
    if (this.digits) return this.refuse(this.digits, "two_digits");
    if (this.waits === "place" && key !== "*") return this.refuse(`* ${key}`);
    if (UNDOING.includes(key) && this.begun) return this.refuse(key);
    if (key === "Enter") return this.ready();
    if (key === "+") return this.names.length < this.form.positions ? "write" : this.refuse(key, "no_box");
    if (key === ".") {
      this.pen = this.fresh ? this.usual : "abstain"; // pressed twice it is taken back
      this.fresh = this.pen === "abstain";
    }
    if (key === "*") this.waits = this.waits ? "" : "place";
    if (key === "/") this.waits = "void";
    return "";
  }

  // The typist meant something by every key. To pass one over would leave an approval that is not on the paper.
  refuse(keys, why = "no_key") {
    this.stray = { keys, why };
    this.waits = "anew";
    return "";
  }

  // More than nine candidates have two digits each.
  digit(key) {
    this.digits += key;
    if (this.form.candidates.length > 9 && this.digits.length < 2) return;
    const at = Number(this.digits) - 1;
    if (at >= this.marks.length) return this.refuse(this.digits, this.digits.length > 1 ? "two_digits" : "no_key");
    this.digits = "";
    this.fresh = false;
    if (at < 0) {
      this.rest = this.rest === "abstain" ? this.start : "abstain";
      this.pen = this.usual;
    } else if (this.waits === "place") {
      this.place = at;
      this.waits = "which";
    } else this.mark(at, this.pen);
  }

  // The same key again takes a sign back; where all is read aloud it makes × of ○ first.
  mark(at, sign) {
    const before = this.marks[at];
    if (sign === "approve" && !this.rest) this.marks[at] = CALLED[before] ?? sign;
    else this.marks[at] = before === sign ? "" : sign;
  }

  markAs(key) {
    this.waits = "";
    if (WHICH[key]) this.mark(this.place, WHICH[key]);
    else if (key !== "*") this.refuse(`* ${this.place + 1} ${key}`);
  }

  makeVoid(key) {
    this.waits = "";
    const reason = this.form.reasons[Number(key) - 1] || "";
    if (!reason && key !== "/") return this.refuse(`/ ${key}`);
    this.reason = this.reason === reason ? "" : reason;
    return this.reason && Number(key) === this.form.reasons.length ? "remark" : "";
  }

  // An Enter too many must ask nothing that the next ballot's first digit would answer.
  ready() {
    if (this.unread.length && !this.begun) {
      this.idle = true;
      return "";
    }
    if (this.reason) this.rest ||= "abstain";
    else if (this.unread.length) this.waits = "rest";
    else if (this.chosen > this.form.seats || this.mayBePadded) this.waits = "count";
    return this.waits ? "" : "save";
  }

  // Who comes from the other ballot, where 04 is the fourth name, says here that he alone is approved.
  get mayBePadded() {
    const { digits_differ, candidates, seats } = this.form;
    return digits_differ && candidates.length <= 9 && this.start && this.rest === "abstain" && 0 < this.chosen && this.chosen < seats;
  }

  // Only their number, counted on the paper, lets a ballot with too many choices pass. Who types on without looking may
  // press it by chance, with the next ballot: the second time in a row * must come first, with which few ballots begin.
  countAgain(key) {
    if (this.doubted && !this.sure) {
      this.sure = key === "*";
      return "";
    }
    const wanted = String(this.chosen);
    this.digits = wanted.startsWith(this.digits + key) ? this.digits + key : "";
    return this.digits === wanted ? "save" : "";
  }

  readRest(key) {
    if (key === "Enter") return;
    this.waits = "";
    if (/^[04-9]$/.test(key)) return this.refuse(`Enter ${key}`);
    this.rest = REST[key] || this.rest;
    this.pen = this.usual;
  }

  asJson() {
    return { cells: this.cells, names: this.names, void: this.reason, remark: this.remark };
  }
}
