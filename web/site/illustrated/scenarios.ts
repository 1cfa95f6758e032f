// The scenarios that the sections of the illustrated article open in the playground.

import { type Illustrated, RUNS, type RunName, type Section } from "./sources";

// Names a section's scenario among those of the article.
export const partName = ({ id }: Section, run: RunName) => (run === "default" ? id : `${id}.${run}`);

// Returns the documents from which the engine plays them, by their names.
export function sectionScenarios({ scenario, encryption, sections }: Illustrated): Record<string, string> {
  const entry = (section: Section, run: RunName) => {
    const world = run === "default" ? scenario.world : { ...scenario.world, encryption };
    return [partName(section, run), JSON.stringify({ scenario: { ...scenario, world, until: section.until } })];
  };
  return Object.fromEntries(sections.flatMap((section) => RUNS.map((run) => entry(section, run))));
}
