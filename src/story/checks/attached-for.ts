/** The `for` attribute of a chart, sequence diagram or slider. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { attachedMessages } from '../../languages/en/attached.ts';
import type { MarkupElement } from '../markup/element.ts';
import { diagramIds, idsIn } from '../markup/find-diagram.ts';
import type { Link } from '../markup/find-diagram.ts';
import { defineMessages } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';

const advice = defineMessages(attachedMessages);

/** Inside a challenge, `for` defaults to the challenge's. An empty id stands for the enclosing diagram. */
export function attachedIds(written: string, element: MarkupElement): readonly string[] {
  const challenge = element.closest('ds-challenge,[data-ds=challenge]');
  // React may write `for` as `htmlfor`, which an element has not yet copied while it is being upgraded.
  const own = written.trim() || element.getAttribute('htmlfor');
  const text = own || (challenge?.getAttribute('for') ?? challenge?.getAttribute('data-ds-for') ?? '');
  const ids = idsIn(text.replaceAll(',', ' '));
  return ids.length > 0 ? ids : [''];
}

export function attachedProblem(
  element: MarkupElement,
  written: string,
  links: readonly Link[],
  most: number,
): Phrase | null {
  const tag = `<${element.localName}>`;
  const value = excerpt(written);
  if (links.length > most) return advice('attached.error.too-many-diagrams', { value, most });
  const wrong = links.find(({ problem }) => problem);
  if (!wrong) return null;
  const ids = diagramIds(element).join(', ');
  if (ids === '') return advice('attached.error.no-diagram', { tag });
  return wrong.id === ''
    ? advice('attached.error.missing-for', { tag, ids })
    : advice('attached.error.unknown-diagram', { value, id: excerpt(wrong.id), ids });
}
