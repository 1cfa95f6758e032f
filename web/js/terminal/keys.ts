// Decodes what a terminal sends for keys and pastes.
// biome-ignore-all lint/suspicious/noControlCharactersInRegex: a terminal's input consists of them

/** The sequences that are bound to each editing command. The names are GNU Readline's, where it has the command. */
const BINDINGS = {
  "accept-line": ["\r"],
  interrupt: [ctrl("C")],
  "end-of-file": [ctrl("D")],
  "clear-screen": [ctrl("L")],
  "backward-delete-char": ["\x7f", "\b"],
  "delete-char": ["\x1b[3~"],
  "backward-char": ["\x1b[D", "\x1bOD", ctrl("B")],
  "forward-char": ["\x1b[C", "\x1bOC", ctrl("F")],
  "beginning-of-line": ["\x1b[H", "\x1bOH", ctrl("A")],
  "end-of-line": ["\x1b[F", "\x1bOF", ctrl("E")],
  "unix-line-discard": [ctrl("U")],
  "kill-line": [ctrl("K")],
  "unix-word-rubout": [ctrl("W")],
  "previous-history": ["\x1b[A", "\x1bOA", ctrl("P")],
  "next-history": ["\x1b[B", "\x1bOB", ctrl("N")],
  "reverse-search-history": [ctrl("R")],
  abort: [ctrl("G")],
  complete: ["\t"],
  escape: ["\x1b"],
};

export type EditingCommand = keyof typeof BINDINGS;

function ctrl(letter: string) {
  return String.fromCharCode(letter.charCodeAt(0) & 0x1f);
}

/** Returns the command that a key's sequence is bound to. */
export function commandOf(data: string): EditingCommand | undefined {
  return (Object.keys(BINDINGS) as EditingCommand[]).find((command) => BINDINGS[command].includes(data));
}

/** Returns whether the input is text without line breaks or other C0 control characters. */
export const isPlainText = (data: string) => /^[^\x00-\x1f]+$/.test(data);

/** Splits text into its complete lines and what follows them. Drops control characters other than tabs. */
export function splitLines(data: string): { lines: string[]; partial: string } {
  const lines = data.split(/\r\n?|\n/).map((line) => line.replace(/[\x00-\x08\x0b-\x1f\x7f]/g, ""));
  const partial = lines.pop() ?? "";
  return { lines, partial };
}
