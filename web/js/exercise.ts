// Reads and edits an exercise's YAML for the editor's form. web/src/host/exercise.rs declares the same interface.
//
// A path is a list of keys and indexes joined by dots, such as `steps.0.text`. An edit returns the new text, and keeps
// comments and all other fields. The engine, not this module, decides whether an exercise is valid.

import { renderSVG } from "uqr";
import {
  type Document,
  type Node,
  Scalar,
  YAMLSeq,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  stringify,
  visit,
} from "yaml";
import blank from "../../static/templates/blank.yaml";
import demonstration from "../../static/templates/demonstration.yaml";
import question from "../../static/templates/question.yaml";
import repair from "../../static/templates/repair.yaml";

type Path = (string | number)[];

const LANGUAGES = ["en", "ko", "ja"];
const STYLE = { lineWidth: 0, indentSeq: false, flowCollectionPadding: false, doubleQuotedAsJSON: true };

const keys = (path: string): Path => path.split(".").map((key) => (/^\d+$/.test(key) ? Number(key) : key));
const isTranslated = (node: unknown) =>
  isMap(node) && node.items.length > 0 && node.items.every(({ key }) => LANGUAGES.includes(String(key)));

class Exercise {
  constructor(
    private readonly doc: Document,
    // The translation that is read and edited, where a text has several.
    private readonly lang: string,
  ) {}

  // Returns a scalar as text, a collection as YAML, and "" for a missing value.
  get(path: string): string {
    const node = this.doc.getIn(this.translation(keys(path)), true);
    if (isCollection(node)) return stringify(node, STYLE).trimEnd();
    if (!isScalar(node) || node.value === null) return "";
    return typeof node.value === "string" ? node.value : (node.source ?? String(node.value));
  }

  isScalar = (path: string) => isScalar(this.doc.getIn(keys(path), true));
  isTranslated = (path: string) => isTranslated(this.doc.getIn(keys(path), true));

  // Returns the length of a list, or 0 for anything else.
  count(path: string): number {
    const node = this.doc.getIn(keys(path), true);
    return isSeq(node) ? node.items.length : 0;
  }

  set(path: string, value: unknown): string {
    return this.edit((doc) => put(doc, this.translation(keys(path)), value));
  }

  append(path: string, values: unknown[]): string {
    return this.edit((doc) => {
      for (const [i, value] of values.entries()) put(doc, [...keys(path), this.count(path) + i], value);
    });
  }

  // Sets or extends a list with what was recorded in the preview. A word that is a variable's default value becomes
  // that variable, unless it is a number, which is as likely to mean something else.
  record(path: string, values: unknown[], append: boolean): string {
    const variables = Array.from({ length: this.count("variables") }, (_, i) => `variables.${i}`);
    const names = new Map(variables.map((at) => [this.get(`${at}.default`), `<<${this.get(`${at}.name`)}>>`]));
    const replace = (text: string) => text.replace(/[\w-]+/g, (word) => (/\D/.test(word) && names.get(word)) || word);
    const general = JSON.parse(JSON.stringify(values), (_, value) =>
      typeof value === "string" ? replace(value) : value,
    );
    return append ? this.append(path, general) : this.set(path, general);
  }

  // Removes a value with all its translations, and then each parent that has become empty, unless it is an item of a
  // list.
  remove(path: string): string {
    return this.edit((doc) => {
      for (const at = keys(path); at.length > 0 && doc.hasIn(at); ) {
        doc.deleteIn(at);
        at.pop();
        const parent = doc.getIn(at, true);
        if (typeof at.at(-1) !== "string" || !isCollection(parent) || parent.items.length > 0) break;
      }
    });
  }

  // Returns the learners' copy. It never has comments, which could give away a solution.
  handout(solutions: boolean, hints: boolean): string {
    return this.edit((doc) => {
      if (!solutions) for (const key of ["solution", "also", "refused", "note"]) doc.delete(key);
      // A value to enter and a target to find cannot be left out, because the learner's browser judges them.
      if (solutions) doc.delete("hide_solutions");
      else doc.set("hide_solutions", true);
      for (let step = 0; step < this.count("steps"); step++) {
        if (!solutions) for (const key of ["solution", "claims"]) doc.deleteIn(["steps", step, key]);
        if (!hints) doc.deleteIn(["steps", step, "hints"]);
        for (let goal = 0; goal < this.count(`steps.${step}.goals`); goal++) {
          doc.deleteIn(["steps", step, "goals", goal, "form"]);
        }
        for (let action = 0; action < this.count(`steps.${step}.actions`); action++) {
          if (!hints) doc.deleteIn(["steps", step, "actions", action, "hints"]);
          if (!solutions) doc.deleteIn(["steps", step, "actions", action, "solution"]);
        }
      }
      doc.comment = doc.commentBefore = null;
      // A document marker would split the assignment.
      Object.assign(doc.directives!, { docStart: null, docEnd: false, yaml: { explicit: false, version: "1.1" } });
      visit(doc, {
        Node(_, node) {
          node.comment = node.commentBefore = null;
        },
      });
    });
  }

  // Returns the exercise without its other translations.
  inOneLanguage(): string {
    return this.edit((doc) =>
      visit(doc, { Map: (_, map) => (isTranslated(map) ? (map.get(this.lang, true) as Node) : undefined) }),
    );
  }

  // Extends the path of a translated text by the language that the engine shows.
  private translation(path: Path): Path {
    if (!isTranslated(this.doc.getIn(path, true))) return path;
    return [...path, [this.lang, ...LANGUAGES].find((lang) => this.doc.hasIn([...path, lang]))!];
  }

  private edit(change: (doc: Document) => void): string {
    const doc = this.doc.clone();
    change(doc);
    return doc.toString(STYLE);
  }
}

// Sets a value. Missing parents are created, and a list of lists is padded with empty ones.
function put(doc: Document, path: Path, value: unknown) {
  let inFlow = isMap(doc.contents) && doc.contents.flow;
  for (let depth = 1; depth < path.length; depth++) {
    const [at, key] = [path.slice(0, depth), path[depth]];
    const isList = typeof key === "number";
    const existing = doc.getIn(at, true);
    if (!(isList ? isSeq(existing) : isMap(existing))) doc.setIn(at, doc.createNode(isList ? [] : {}));
    const parent = doc.getIn(at, true);
    if (isCollection(parent) && parent.items.length === 0) parent.flow = false;
    inFlow ||= isCollection(parent) && parent.flow;
    while (isList && isSeq(parent) && parent.items.length < key) parent.add(new YAMLSeq());
  }
  const [old, node] = [doc.getIn(path, true), doc.createNode(value, { aliasDuplicateObjects: false })];
  if (isNode(old)) [node.comment, node.commentBefore] = [old.comment, old.commentBefore];
  // Quote what the library would not read back: punctuation in a flow collection, and white space around several lines.
  const unsafe = inFlow ? /[^\p{L}\p{N} ]/u : /^\s.*\n|^\n|\n.*[ \t]\n*$|[ \t]\n+$/s;
  visit(node as Node, {
    // A recorded request takes one line.
    Pair(_, { key, value }) {
      if (String(key) === "requests" && isSeq(value)) for (const item of value.items) if (isMap(item)) item.flow = true;
    },
    Scalar(_, scalar, parents) {
      if (parents.some((parent) => isMap(parent) && parent.flow) && /[^\p{L}\p{N} ]/u.test(String(scalar.value)))
        scalar.type = Scalar.QUOTE_DOUBLE;
      if (typeof scalar.value === "string" && unsafe.test(scalar.value)) scalar.type = Scalar.QUOTE_DOUBLE;
    },
  });
  doc.setIn(path, node);
}

// Returns undefined unless the text is one YAML mapping, or empty.
function parse(text: string, lang: string): Exercise | undefined {
  // Like Kubernetes, the engine reads YAML 1.1, in which `no` is a boolean.
  const doc: Document = parseDocument(text, { version: "1.1", intAsBigInt: true });
  if (doc.errors.length > 0) return undefined;
  doc.contents ??= doc.createNode({});
  if (!isMap(doc.contents)) return undefined;
  try {
    // These throw for an alias that is unresolved, circular or expands excessively.
    JSON.stringify(doc.toJS(), (_, value) => (typeof value === "bigint" ? 0 : value));
  } catch {
    return undefined;
  }
  // Expand aliases, so that an edit affects one place and can remove an anchor.
  visit(doc, { Alias: (_, alias) => Object.assign(alias.resolve(doc)!.clone() as Node, { anchor: undefined }) });
  return new Exercise(doc, lang);
}

export const tools = {
  parse,
  templates: (lang: string) =>
    [blank, question, repair, demonstration].map((text) => parse(text, lang)!.inOneLanguage()),
  // Returns the URL of a QR code's image, or undefined if the text is too long for one.
  qrCode(text: string): string | undefined {
    // The capacity of the largest version at the lowest level of error correction.
    if (new TextEncoder().encode(text).length > 2953) return undefined;
    return `data:image/svg+xml,${encodeURIComponent(renderSVG(text, { ecc: "L", border: 4, pixelSize: 1 }).replace("<svg ", '<svg shape-rendering="crispEdges" '))}`;
  },
};
