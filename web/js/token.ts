// The token of a link from `etcdscope serve --page`. It is kept for this tab only, so that a reload connects again.

import { session } from "./web-storage";

const KEY = "connect";

// Returns the token, and removes it from the URL, where it could be shared by accident.
export function takeToken(): string | undefined {
  const params = new URLSearchParams(location.hash.slice(1));
  const linked = params.get("connect") ?? undefined;
  params.delete("connect");
  if (linked !== undefined) history.replaceState(null, "", `#${params}`);
  // No relay serves any other origin.
  if (location.protocol !== "http:" || location.hostname !== "127.0.0.1") return undefined;
  if (linked) session.set(KEY, linked);
  return linked || (session.get(KEY) ?? undefined);
}

export const forgetToken = () => void session.set(KEY, null);
