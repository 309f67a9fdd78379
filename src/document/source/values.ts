/** What a `<ds-value>` shows at a moment. */
import { parseDuration } from '../../models/kernel/grammar.ts';
import { strings } from '../../languages/en/value.ts';
import { fetchWords } from '../../story/text/languages.ts';
import { textIn } from '../../story/markup/element.ts';
import type { MarkupElement } from '../../story/markup/element.ts';
import { momentOf } from '../../story/moment.ts';
import type { CaptionAt } from '../../story/still/captions.ts';
import { startRun } from '../../story/story.ts';
import { entryOf } from '../../story/text/measures.ts';
import { addDefaults } from '../../story/text/strings.ts';
import { qualified, valueText } from '../../story/text/value-text.ts';
import { advance } from './advance.ts';
import type { Diagram } from './diagram.ts';
import type { Page } from './page.ts';
import { select, selectorOf } from './readouts.ts';

addDefaults('en', strings);

/** As in a browser, the element's own text is the fallback while there is no value. */
export async function readValue(element: MarkupElement, parent: Diagram, page: Page): Promise<CaptionAt<unknown>> {
  const id = element.getAttribute('for')?.replace(/^#/, '');
  const diagram = id ? [...page.diagrams.values()].find(({ figure }) => figure.id === id) : parent;
  const measures = diagram?.concept.measures ?? {};
  const name = element.getAttribute('name')?.trim() ?? '';
  if (!diagram || !entryOf(name, measures)) return () => textIn(element);
  await fetchWords(parent.figure.language, 'value');
  const shown = selectorOf(name, measures)!;
  const format: CaptionAt<unknown> = (moment) => {
    const { text } = parent.story;
    const readouts = diagram.concept.readouts(moment);
    const value = select(readouts, shown, moment.name)[0]?.[1];
    const said = valueText(value, shown.unit, text, moment.name, name);
    return qualified(said, name, { measures, readouts, text }) ?? textIn(element);
  };
  const timeMs = parseDuration(element.getAttribute('time') ?? '').value;
  if (timeMs === undefined && diagram === parent) return format;
  const run = startRun(diagram.story);
  advance(run, Math.min(timeMs ?? diagram.stillMs, diagram.endMs));
  return () => format(momentOf(diagram.story, run));
}
