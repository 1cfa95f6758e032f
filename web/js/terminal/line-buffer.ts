/** The text of a line and a cursor in it. Positions count code points. */
export class LineBuffer {
  private chars: string[] = [];
  private position = 0;

  get cursor() {
    return this.position;
  }

  get length() {
    return this.chars.length;
  }

  get text() {
    return this.chars.join("");
  }

  /** Returns the text from the position `from` to the cursor. */
  beforeCursor(from = 0) {
    return this.chars.slice(from, this.position).join("");
  }

  /** Returns the start of the word before the cursor. Only spaces separate words. */
  wordStart() {
    let start = this.position;
    while (start > 0 && this.chars[start - 1] === " ") start--;
    while (start > 0 && this.chars[start - 1] !== " ") start--;
    return start;
  }

  /** Moves the cursor, but not beyond either end. */
  moveTo(position: number) {
    this.position = Math.max(0, Math.min(this.length, position));
  }

  /** Replaces the range `from..to`, and leaves the cursor after the new text. A reversed range is empty. */
  replace(from: number, to: number, text: string) {
    const added = [...text];
    this.chars = this.chars.slice(0, from).concat(added, this.chars.slice(Math.max(from, to)));
    this.position = from + added.length;
  }

  /** Replaces the whole line, and leaves the cursor at its end. */
  set(text: string) {
    this.replace(0, this.length, text);
  }
}
