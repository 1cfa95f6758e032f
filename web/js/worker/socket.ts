// Opens the socket of `etcdscope serve --page`. crates/model/protocol/src/socket.rs describes its messages.

import { type Bytes, SOCKET_PATH } from "../messages";

export interface Socket {
  send(data: string | Bytes): void;
  close(): void;
}

export interface SocketListener {
  message(data: string | Bytes): void;
  // Also called if the socket could not be opened.
  closed(code: number): void;
}

// Connects to the page's own origin, and sends the token.
export function openSocket(token: string, listener: SocketListener): Socket {
  const socket = new WebSocket(location.origin.replace(/^http/, "ws") + SOCKET_PATH);
  socket.binaryType = "arraybuffer";
  socket.onopen = () => socket.send(token);
  socket.onmessage = ({ data }) => listener.message(typeof data === "string" ? data : new Uint8Array(data));
  socket.onclose = ({ code }) => listener.closed(code);
  // The user works in a terminal, and Chrome freezes a hidden tab unless it holds a lock.
  const closed = new Promise((resolve) => socket.addEventListener("close", resolve));
  navigator.locks?.request("etcdscope-connection", { mode: "shared" }, () => closed).catch(() => undefined);
  return socket;
}
