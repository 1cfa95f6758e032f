// The token of a link from `etcdscope serve --page`. It is kept for this tab only, so that a reload connects again.

const KEY = "etcdscope.connect";

// Returns the token, and removes it from the URL, where it could be shared by accident.
export function takeToken(): string | undefined {
  const params = new URLSearchParams(location.hash.slice(1));
  const linked = params.get("connect") ?? undefined;
  params.delete("connect");
  if (linked !== undefined) history.replaceState(null, "", `#${params}`);
  // No relay serves any other origin.
  if (location.protocol !== "http:" || location.hostname !== "127.0.0.1") return undefined;
  try {
    if (linked) sessionStorage.setItem(KEY, linked);
    return sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    return linked;
  }
}

export function forgetToken() {
  try {
    sessionStorage.removeItem(KEY);
  } catch {
    // Storage is unavailable, so nothing was kept.
  }
}
