// Makes text safe for xterm.js. What a terminal shows can come from a stranger's link, exercise or result.
//
// xterm.js loops once for each count of a sequence such as `ESC [ 2147483647 L`, and other sequences disguise a link or
// make the terminal type a reply. Our programs need none of them. Only the line editor moves the cursor and erases, and
// its sequences do not pass through here.
// biome-ignore-all lint/suspicious/noControlCharactersInRegex: they are the subject

/** A control sequence, a terminated control string such as OSC, or else one character that could start either. */
const ESCAPE = /\x1b\[[0-?]*[ -/]*[@-~]|\x1b[\]PX^_][^\x07\x1b\n]*(?:\x07|\x1b\\)|[\x1b\x80-\x9f]/g;
/** Select Graphic Rendition, which sets colors and styles, with at most 16 parameters of three digits. */
const STYLE = /^\x1b\[\d{0,3}(?:;\d{0,3}){0,15}m$/;
/**
 * Characters that join the previous cell. A browser needs minutes to draw a million of them. xterm.js also joins
 * U+06DE, and skips DEL without ending the cell.
 */
export const JOINING = /[\p{M}\p{Cf}\x7f\u06de\u1160-\u11ff]{9,}/gu;

/**
 * Removes every escape sequence except styles. Each ESC that remains starts a complete sequence, so two pieces of text
 * cannot form one between them.
 */
export function sanitize(text: string): string {
  return text.replace(ESCAPE, (sequence) => (STYLE.test(sequence) ? sequence : ""));
}

/** Keeps at most eight combining characters in a row. */
export function limitCells(text: string): string {
  return text.replace(JOINING, (run) => [...run.slice(0, 16)].slice(0, 8).join(""));
}
