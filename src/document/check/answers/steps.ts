/** Reads the answers of a diagram's reading steps from a page's source. */
import { readAnswers } from '../../../story/answers/answers.ts';
import type { Answers } from '../../../story/answers/answers.ts';
import { strings } from '../../../languages/en/value.ts';
import { fetchWords } from '../../../story/text/languages.ts';
import { addDefaults } from '../../../story/text/strings.ts';
import { hasAnswers } from '../../../story/markup/parse-step.ts';
import { openStory, prepare } from '../../source/diagram.ts';
import type { Diagram } from '../../source/diagram.ts';

addDefaults('en', strings);

export async function withScenario({ figure, concept, story }: Diagram, scenario: string) {
  const attributes = new Map(figure.attributes).set('scenario', scenario);
  // A follower keeps its leader's seed.
  if (attributes.delete('sync')) attributes.set('seed', story.recipe.seed);
  return openStory(prepare({ ...figure, attributes }, concept), [], null);
}

/** One entry for each step that has answers. */
export const answersOf = async (diagram: Diagram): Promise<Answers[]> => {
  const { figure, story, plan, endMs } = diagram;
  await fetchWords(figure.language, 'value');
  const storyOfScenario = async (scenario: string) => (await withScenario(diagram, scenario)).story;
  return Promise.all(
    figure.steps.flatMap(({ element: step }, at) => {
      if (!hasAnswers(step)) return [];
      const planned = plan.steps[at]!;
      return readAnswers({ step, diagram: figure.element, story, planned, endMs, storyOfScenario });
    }),
  );
};
