// Carries real programs' messages into a timeline, and its replies back to the relay.
//
// A message is an ordinary logged input, so rewinding needs no program. An input in the past would fork the timeline,
// so messages wait here until the cluster runs in the present.

import { type Bytes, CLOSE_ALL, type NoticeKind, OTHER_TAB, REPLAY_VERSION, RESET, type Welcome } from "../messages";
import type { Outbox } from "./outbox";
import type { Socket, openSocket } from "./socket";
import type { Peer, Timeline } from "./timeline";

// The most memory that the messages take in the log and the queue, and what one takes besides its content, in bytes.
export const LOG_LIMIT = 256 << 20;
const OVERHEAD = 512;

export class Connection implements Peer {
  // Resolves without a value if the relay refuses, which has then been reported.
  readonly welcome: Promise<Welcome | undefined>;
  // Called when a message has been queued.
  onMessage = () => {};
  private state: "opening" | "open" | "closed" = "opening";
  private readonly socket: Socket;
  private resolveWelcome!: (welcome?: Welcome) => void;
  private queue: Bytes[] = [];
  private bytes = 0;

  constructor(
    open: typeof openSocket,
    token: string,
    private readonly outbox: Outbox,
  ) {
    this.welcome = new Promise((resolve) => (this.resolveWelcome = resolve));
    this.socket = open(token, {
      message: (data) => (typeof data === "string" ? this.accept(JSON.parse(data)) : this.receive(data)),
      closed: (code) => {
        if (this.state === "open") this.close("relay-stopped");
        else this.close(code === OTHER_TAB ? "relay-busy" : "relay-refused");
      },
    });
  }

  // Applies the queued messages, unless the cluster is in its past.
  admit(timeline: Timeline) {
    if (timeline.hasFuture) return;
    for (const command of this.queue.splice(0)) timeline.execute(command);
  }

  reply(replies: Bytes) {
    if (this.state === "open") this.socket.send(replies);
  }

  historyChanged() {
    this.closeCalls();
    if (this.state !== "open") return;
    this.socket.send(RESET);
    this.outbox.notice("relay-reset");
  }

  // Closes the socket, after which the relay closes the programs' connections.
  close(reason: NoticeKind) {
    if (this.state === "closed") return;
    this.state = "closed";
    this.socket.close();
    this.closeCalls();
    this.outbox.post({ type: "disconnected" });
    this.outbox.notice(reason);
    this.resolveWelcome();
  }

  private accept(welcome: Welcome) {
    if (welcome.replayVersion !== REPLAY_VERSION) return this.close("relay-incompatible");
    this.state = "open";
    this.resolveWelcome(welcome);
  }

  private receive(command: Bytes) {
    this.bytes += command.length + OVERHEAD;
    if (this.bytes > LOG_LIMIT) this.close("relay-log-full");
    if (this.state !== "open") return;
    this.queue.push(command);
    this.onMessage();
  }

  private closeCalls() {
    this.queue = [Uint8Array.from(CLOSE_ALL)];
  }
}
