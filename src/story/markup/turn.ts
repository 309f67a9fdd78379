/** A button's turn: where it starts (`data-ds-alternative`), and how long the run then goes on (`data-ds-turn`). */
import { excerpt, parseDuration } from '../../models/kernel/grammar.ts';
import { message } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';
import type { MarkupElement } from './element.ts';
import { isOn } from './parse-step.ts';

const attribute = 'data-ds-turn';

export const turnSelector = `button[${attribute}]`;

/** Whether a press starts from the resting step, and discards the earlier presses. */
export const isAlternative = (button: MarkupElement): boolean =>
  isOn(button.getAttribute('data-ds-alternative') ?? 'false');

/** `turnMs` is in simulated ms, and absent unless the attribute is valid. */
export function turnOf(button: MarkupElement): { readonly turnMs?: number; readonly problem?: Phrase } {
  const written = button.getAttribute(attribute);
  if (written === null) return {};
  const { value, fault } = parseDuration(written);
  if (value !== undefined && !fault) return { turnMs: value };
  const allowed = message('allowed.duration', { range: '' });
  const used = message('attribute.none');
  return { problem: message('attribute.invalid', { attribute, value: excerpt(written), allowed, used }) };
}
