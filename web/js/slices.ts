// The part of `Blob` that reading a file in slices needs.
//
// In WebKit, a worker of a local file cannot read any Blob, so there the page reads each slice for it.

export interface Slices {
  size: number;
  slice(start: number, end: number): Blob | Pick<Blob, "arrayBuffer">;
}
