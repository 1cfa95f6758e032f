/** The most lines that are kept. */
const LIMIT = 500;

/** The lines that were entered, and the one that the user has recalled. */
export class History {
  private lines: string[] = [];
  /** The index of the recalled line, or the number of lines if none is recalled. */
  private at = 0;
  /** What was typed before a line was recalled. */
  private draft = "";

  /** The lines, oldest first. */
  get entries(): readonly string[] {
    return this.lines;
  }

  get recalled(): string | undefined {
    return this.lines[this.at];
  }

  /** Returns the newest lines that have at most this many characters together. */
  newest(characters: number): string[] {
    let first = this.lines.length;
    for (let left = characters; first > 0 && this.lines[first - 1].length <= left; first--)
      left -= this.lines[first - 1].length;
    return this.lines.slice(first);
  }

  /** Adds a line, unless it is blank or repeats the last one. */
  add(line: string) {
    if (line.trim() && this.lines.at(-1) !== line) this.lines.push(line);
    if (this.lines.length > LIMIT) this.lines.shift();
    this.moveToEnd();
  }

  /** Replaces all lines. */
  set(lines: readonly string[]) {
    this.lines = [...lines];
    this.moveToEnd();
  }

  /** Moves past the newest line, where none is recalled. */
  moveToEnd() {
    this.at = this.lines.length;
  }

  /** Recalls the next older line, if there is one. The first step keeps `typed` as the draft. */
  previous(typed: string): string | undefined {
    if (this.at === 0) return undefined;
    if (this.at === this.lines.length) this.draft = typed;
    this.at--;
    return this.recalled;
  }

  /** Recalls the next newer line, and after the newest one the draft. */
  next(): string | undefined {
    if (this.at === this.lines.length) return undefined;
    this.at++;
    return this.recalled ?? this.draft;
  }

  /** Recalls the newest line that contains `text`, among all or those older than the recalled one. */
  find(text: string, among: "all" | "older"): string | undefined {
    const candidates = among === "all" ? this.lines : this.lines.slice(0, this.at);
    const found = candidates.findLastIndex((line) => line.includes(text));
    if (found < 0) return undefined;
    this.at = found;
    return this.recalled;
  }
}
