/** Shows an inline message, in the page's language, about markup that belongs to no diagram. */
import { loadPart } from '../page/load-part.ts';
import { languageOf } from '../page/preferred.ts';
import { Problems } from './problems.ts';
import { translator } from '../../../story/text/strings.ts';
import type { Phrase } from '../../../story/text/strings.ts';

/** @param show - Inserts the message into the page. */
export function reportInline(
  element: HTMLElement,
  topic: string,
  phrase: Phrase,
  show: (said: HTMLElement) => void,
): void {
  const language = languageOf(element);
  const said = element.ownerDocument.createElement('strong');
  const say = (): void => {
    said.textContent = `⚠ ${problems.messages(translator(language)).join(' ')}`;
  };
  const problems = new Problems(element, say);
  show(said);
  problems.report(topic, { code: 'bad-child', topic, phrase });
  loadPart(() => import('../../../story/text/languages.ts'))
    .then(({ fetchWords }) => fetchWords(language, '', loadPart))
    .then(say, () => undefined);
}
