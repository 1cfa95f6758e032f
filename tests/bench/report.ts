// Prints results for `cargo xtask bench`, which collects them into a table.

/** Prints `name<TAB>value<TAB>target`, with a whole number or three significant digits. */
export function row(name: string, value: number, target: number | "" = "") {
  console.log(`${name}\t${value >= 100 ? Math.round(value) : Number(value.toPrecision(3))}\t${target}`);
}

export const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** Returns how long `work` takes. */
export async function seconds(work: () => Promise<unknown>) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}
