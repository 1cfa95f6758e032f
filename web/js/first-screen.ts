// The inline script of index.html. It shows the first screen (web/site/templates/first-screen.eta) in the reader's
// language and theme, remembers a click on it, and starts the download of the application, which replaces it.
// Meanwhile, the user can open the illustrated article (reader.ts).

import { reportLoading, watchLoading } from "./loading";
import { param } from "./params";
import { pref } from "./prefs";
import { Reader } from "./reader";

// A link with one of these does not lead to the start screen.
const DESTINATIONS = ["answer", "connect", "embed", "learn", "lesson", "pack", "teach", "world"];

const [page, root] = [document.documentElement, document.getElementById("app")!];
const template = (id: string) => document.getElementById(id) as HTMLTemplateElement | null;
const has = (name: string) => param(name) !== null;

// Chooses as `Prefs::load` does (web/src/prefs.rs).
function applyPreferences() {
  const lang = (param("lang") ?? pref("lang") ?? navigator.language).split("-")[0];
  const translated = template(`first-screen-${lang}`);
  if (translated) {
    page.lang = lang;
    root.replaceChildren(translated.content);
  }
  const theme = param("theme") ?? pref("theme");
  const isDark = theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  page.dataset.theme = isDark ? "dark" : "light";
}

// Leaves the choice on the document's element, where web/src/address.rs finds it.
function rememberClicks(screen: HTMLElement) {
  const buttons = screen.querySelectorAll<HTMLElement>("[data-start]");
  const status = screen.querySelector<HTMLElement>("[data-queued]")!;
  for (const button of buttons) {
    button.onclick = () => {
      page.dataset.start = button.dataset.start;
      for (const other of buttons) other.ariaCurrent = other === button ? "true" : null;
      status.textContent = status.dataset.queued!;
    };
  }
}

// Opens the menu of examples with its tile. Any other click closes it, and so does Escape.
function offerExamples(screen: HTMLElement) {
  const tile = screen.querySelector<HTMLElement>("[data-do=start-examples]")!;
  const menu = tile.nextElementSibling as HTMLElement;
  const show = (isOpen: boolean) => {
    if (menu.contains(document.activeElement)) tile.focus();
    menu.hidden = !isOpen;
    tile.ariaExpanded = String(isOpen);
  };
  screen.onclick = ({ target }) => show(tile.contains(target as Node) && tile.ariaExpanded === "false");
  screen.onkeydown = ({ key }) => {
    if (key === "Escape") show(false);
  };
}

function start() {
  applyPreferences();
  const screen = root.querySelector<HTMLElement>(".first-screen")!;
  const followUrl = () =>
    screen.classList.toggle("elsewhere", DESTINATIONS.some(has) || (param("view") ?? "overview") !== "overview");
  followUrl();
  addEventListener("popstate", followUrl);
  screen.classList.toggle("embed", has("embed"));
  rememberClicks(screen);
  offerExamples(screen);
  const show = (state: "waiting" | "loading" | "failed") => {
    for (const part of screen.querySelectorAll<HTMLElement>("[data-when]")) part.hidden = part.dataset.when !== state;
  };
  const reader = new Reader(root, followUrl);
  watchLoading((loading) => {
    reader.update(loading);
    if (loading.state === "failed") show("failed");
  });
  const load = () => {
    show("loading");
    // The application reports its own errors.
    const fail = () => screen.isConnected && reportLoading({ state: "failed" });
    addEventListener("error", fail, { capture: true, once: true });
    document.head.append(document.importNode(template("application")!.content, true));
  };
  screen.querySelector<HTMLElement>("[data-when=waiting] button")!.onclick = load;
  screen.querySelector<HTMLElement>("[data-when=failed] button")!.onclick = () => location.reload();
  if (has("embed") && has("wait")) show("waiting");
  else load();
}

// index.html may have been opened from a disk, where it cannot run.
const notServed = document.getElementById("not-served")!;
if (location.protocol === "file:") {
  notServed.hidden = false;
  root.remove();
} else {
  notServed.remove();
  start();
}
