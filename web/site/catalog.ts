// Builds the catalog of a language, which Learn and the search load.

import { type Answer, type Catalog, ILLUSTRATED, type Lang } from "../js/learn/catalog";
import { renderIllustrated } from "./illustrated/render";
import { sectionScenarios } from "./illustrated/scenarios";
import { Renderer, plain } from "./renderer";
import { type AnswerFile, type Sources, readGlossary } from "./sources";

function answer(renderer: Renderer, file: AnswerFile): Answer {
  const { lang } = renderer;
  const { id, track, question, keywords, scenario, failure } = file;
  const prose = [...(scenario?.steps ?? []).map(({ note }) => note), file.figure?.table, file.limit, file.advice];
  const steps = scenario?.steps.map((step) => ({ ...step, note: step.note?.[lang] }));
  const document = (until?: object) => scenario && JSON.stringify({ scenario: { ...scenario, steps, until } });
  return {
    kind: "answer",
    id,
    track,
    title: question[lang],
    summary: renderer.summary(file),
    keywords: lang === "en" ? keywords.en : [keywords[lang], question.en, keywords.en].join(", "),
    errors: file.errors ?? [],
    body: plain(prose.map((text) => text?.[lang]).join(" ")),
    lessons: [file.lesson, ...(file.recaps ?? [])],
    html: renderer.render("article", { answer: file, level: 2 }),
    scenario: document(failure),
    repair: failure && document(),
  };
}

function illustrated(renderer: Renderer): Answer {
  const { lang, sources } = renderer;
  const { summary, keywords, sections } = sources.illustrated;
  return {
    kind: "answer",
    id: ILLUSTRATED,
    track: "",
    title: renderer.t("illustrated.title"),
    summary: plain(summary[lang]),
    keywords: lang === "en" ? keywords.en : `${keywords[lang]}, ${keywords.en}`,
    errors: [],
    body: plain(sections.map(({ text }) => text[lang]).join(" ")),
    lessons: [],
    html: renderIllustrated(renderer, 2),
    parts: sectionScenarios(sources.illustrated),
  };
}

export function buildCatalog(sources: Sources, lang: Lang): Catalog {
  const renderer = new Renderer(sources, lang);
  const english = new Map(readGlossary("en").map(({ id, term }) => [id, term]));
  return {
    answers: [...sources.answers.map((file) => answer(renderer, file)), illustrated(renderer)],
    lessons: renderer.lessons(),
    terms: readGlossary(lang).map(({ id, term, text }) => ({
      kind: "term",
      id,
      title: term,
      summary: text,
      keywords: lang === "en" ? "" : english.get(id)!,
    })),
  };
}
