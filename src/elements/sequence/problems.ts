/** The problems with a sequence's attributes that show without a recording. */
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { sequenceMessages } from '../../languages/en/sequence.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { defineMessages } from '../../story/text/message.ts';
import type { PhraseValues } from '../../story/text/strings.ts';
import type { own } from './sequence.settings.ts';

/** The attribute values. Times are in ms, or Infinity if absent. */
export type Overrides = SettingProperties<typeof own>;

const advice = defineMessages(sequenceMessages);
export const problem = (attribute: string, id: keyof typeof sequenceMessages, values: PhraseValues): BadAttribute =>
  new BadAttribute(attribute, advice(id, values));

export const sendsNoMessages = (slug: string): BadAttribute =>
  problem('for', 'sequence.error.no-messages', {
    tag: `<ds-${slug}>`,
  });

/** A script has no times, and is always drawn downwards, with all its participants. */
export function checkForScript({ from, until, nodes, types, direction }: Overrides): void {
  const given = {
    from: from < Infinity,
    until: until < Infinity,
    nodes: nodes !== '',
    types: types !== '',
    direction: direction === 'right',
  };
  const [attribute] = Object.entries(given).find(([, isGiven]) => isGiven) ?? [];
  if (attribute) throw problem(attribute, 'sequence.error.not-for-script', { attribute });
}
