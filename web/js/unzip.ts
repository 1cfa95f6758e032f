// The only part of fflate that the page uses. It is loaded when a teacher opens an archive.

export { unzipSync } from "fflate";
