// Renders the templates and the Markdown of one language.

import assert from "node:assert/strict";
import { Eta } from "eta";
import MarkdownIt from "markdown-it";
import { ETCD, KUBERNETES } from "../js/generated/protocol";
import { ILLUSTRATED, type Lang, type Lesson } from "../js/learn/catalog";
import { type AnswerFile, type Inline, type LessonFile, type Sources, readLocale } from "./sources";

// A page of the site, an answer's cluster or a lesson. The names are the application's URL parameters.
export type Destination = "learn" | "answer" | "lesson";

const templates = new Eta({ views: "web/site/templates", cache: true, useWith: true });

// Removes the markup from Markdown, or from a text of a lesson.
export const plain = (text: string) => text.replace(/\[([^\]]*)\]\([^)]*\)/g, "$1").replace(/[`*]/g, "");

export class Renderer {
  readonly t: ReturnType<typeof readLocale>;
  readonly versions = { kubernetes: KUBERNETES, etcd: ETCD };
  private readonly markdown = new MarkdownIt();

  constructor(
    readonly sources: Sources,
    readonly lang: Lang,
    // The relative URL of the site's root; undefined for what the application shows.
    private readonly root?: string,
  ) {
    this.t = readLocale(lang);
    this.markdown.renderer.rules.link_open = (tokens, at) => {
      const href = String(tokens[at].attrGet("href"));
      const name = href.match(/^answer:(.*)/)?.[1];
      return `<a ${name ? this.link("learn", this.answer(name).id) : this.external(href)}>`;
    };
  }

  answer(id: string): AnswerFile {
    return this.sources.answers.find((answer) => answer.id === id) ?? assert.fail(`unknown answer ${id}`);
  }

  // Returns the lessons, each with its challenge.
  lessons(): Lesson[] {
    const { lang, sources } = this;
    const lesson = ({ id, track, title, question, minutes, steps, essential, builds_on }: LessonFile): Lesson => {
      const challenge = sources.lessons.find(({ follows }) => follows === id);
      return {
        kind: "lesson",
        id,
        track,
        title: plain(question[lang]),
        summary: plain(title[lang]),
        keywords: title.en,
        body: steps.map((step) => step.title[lang]).join(" "),
        isEssential: essential ?? false,
        buildsOn: builds_on ?? [],
        minutes: minutes + (challenge?.minutes ?? 0),
        challenge: challenge && { id: challenge.id, title: plain(challenge.title[lang]), minutes: challenge.minutes },
      };
    };
    return sources.lessons.filter(({ follows }) => !follows).map(lesson);
  }

  // Returns an answer's two sentences as plain text.
  summary({ verdict, reason }: AnswerFile): string {
    return plain([verdict[this.lang], reason[this.lang]].join(this.lang === "ja" ? "" : " "));
  }

  // Without an `id`, "learn" is the index.
  url(to: Destination, id = ""): string {
    const { root, lang } = this;
    if (root === undefined) return `#${to}=${id}`;
    return to === "learn" ? `${root}learn/${lang}/${id && `${id}/`}` : `${root}#${to}=${id}&lang=${lang}`;
  }

  // Returns the attributes of a link. The application follows it by `data-to-*`, without loading a page.
  link(to: Destination, id = ""): string {
    return `href="${this.escape(this.url(to, id))}"${this.root === undefined ? ` data-to-${to}="${id}"` : ""}`;
  }

  // Returns the attributes of a link to another site, which must not replace a running cluster.
  external(url: string): string {
    assert(url.startsWith("https://"), `${url} is neither answer:NAME nor an https URL`);
    return `href="${this.escape(url)}" rel="noreferrer"${this.root === undefined ? ' target="_blank"' : ""}`;
  }

  inline = (text: string) => this.markdown.renderInline(text);
  block = (text: string) => this.markdown.render(text);
  escape = (text: string) => this.markdown.utils.escapeHtml(text);

  // Returns the HTML of a paragraph of a step's text.
  line(runs: Inline[]): string {
    const html = ({ Text, Term, Code, Command, Value, Link }: Inline) => {
      if (Link) return `<a ${this.link("learn", this.answer(Link.answer).id)}>${this.escape(Link.text)}</a>`;
      if (Term) return `<em>${this.escape(Term)}</em>`;
      return Text ? this.escape(Text) : `<code>${this.escape(Code ?? Command ?? Value ?? "")}</code>`;
    };
    return runs.map(html).join("");
  }

  // Returns the HTML of a text, with each of `words` inside a `tag`.
  marked(text: string, words: string[], tag: string): string {
    if (words.length === 0) return this.escape(text);
    const pattern = new RegExp(`(${words.map((word) => this.markdown.utils.escapeRE(word)).join("|")})`);
    const parts = text.split(pattern).map(this.escape);
    return parts.map((part, at) => (at % 2 ? `<${tag} lang="en">${part}</${tag}>` : part)).join("");
  }

  // Renders a template, which has this renderer as `r`.
  render(name: string, data: object = {}): string {
    return templates.render(name, {
      r: this,
      t: this.t,
      lang: this.lang,
      root: this.root,
      illustrated: ILLUSTRATED,
      ...data,
    });
  }
}
