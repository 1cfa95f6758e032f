// Measures and arranges text on a terminal's grid.

const WIDE_BMP = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/u;
const WIDE_ASTRAL = /[\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u;

/** Returns the number of cells that a text takes. East Asian characters and emoji take two. */
export function cells(text: string): number {
  return [...text].reduce((sum, char) => sum + (WIDE_BMP.test(char) || WIDE_ASTRAL.test(char) ? 2 : 1), 0);
}

/** Arranges words, row by row, in as many columns as fit in `cols` cells. */
export function columns(words: string[], cols: number): string {
  const wide = Math.max(...words.map((w) => w.length)) + 2;
  const per = Math.max(1, Math.floor(cols / wide));
  const rows: string[] = [];
  for (let i = 0; i < words.length; i += per) {
    rows.push(
      words
        .slice(i, i + per)
        .map((w) => w.padEnd(wide))
        .join("")
        .trimEnd(),
    );
  }
  return rows.join("\n");
}
