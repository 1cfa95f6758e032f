// Selects members, and opens tools, in the Raft view.

import type { App } from "./app";

export const HEADLINE = ".raft .view-headline";
export const DETAIL = ".raft-detail";

export const leaderOf = (app: App) => app.attribute(".raft .member.leads", "data-member");

export const selectMember = (app: App, name: string) => app.click(`.raft .member[data-member="${name}"] .member-name`);

/** Presses one of the faults in a member's detail. */
export async function memberFault(app: App, name: string, fault: string) {
  await selectMember(app, name);
  await app.click(`${DETAIL} [data-fault="${fault}"]`);
}

/** Opens the controls of one direction of a link. */
export async function openLink(app: App, from: string, to: string) {
  await selectMember(app, from);
  await app.click(`[data-link="${from}-${to}"]`);
}

export async function openTool(app: App, name: "sequence" | "guarantees" | "table") {
  await app.tool(name);
}
