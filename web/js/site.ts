// Names what this copy of the application keeps in the browser. Copies that are hosted on one origin share its storage,
// so each has its folder in its names.

// The name of a single file's data. Up to version 0.3.0, hosted copies used it too.
export const SHARED_NAME = "etcdscope";

// Returns the name for the hosted copy that has a file or folder at this URL, such as `etcdscope:/class/`.
export const siteName = (url: string | URL) => `${SHARED_NAME}:${new URL(".", url).pathname}`;
