/** How much of the output's end is kept, in characters. */
const KEPT_CHARACTERS = 500;
// biome-ignore lint/suspicious/noControlCharactersInRegex: every control sequence starts with ESC
const CONTROL_SEQUENCE = /\x1b\[[0-9;]*[A-Za-z]/g;

/** What a screen reader says about a command's output, instead of reading every line. */
export class OutputSummary {
  private lines = 0;
  private end = "";

  add(output: string) {
    this.lines += output.split("\n").length - 1;
    this.end = (this.end + output).slice(-KEPT_CHARACTERS);
  }

  /** Returns up to two lines as they are. For more, fills in the line count `{n}` and the last line `{last}`. */
  describe(template: string): string {
    const text = this.end.replace(CONTROL_SEQUENCE, "").trim();
    const last = text.slice(text.lastIndexOf("\n") + 1);
    return this.lines > 2 ? template.replace("{n}", String(this.lines)).replace("{last}", last) : text;
  }
}
