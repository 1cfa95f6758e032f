// Recognizes the paths that operating systems add to folders and archives, as crates/bin/cli/src/zip.rs does.

export const isMetadata = (path: string) => /(^|\/)(\.(?!\.?(\/|$))|__MACOSX\/|Thumbs\.db$|desktop\.ini$)/.test(path);
