import { assert } from '../../../test/assert.ts';
import { commonWords } from '../../languages/en/base.ts';
import { faultActions, faultEvents } from './faults.ts';
import { eventSentences } from './event-sentence.ts';
import { addStrings, translator } from './strings.ts';
import { onlyNodes } from './names.ts';

addStrings('en', { ...commonWords, 'tale.say.crash': '{node} falls over.' });
const events = new Map(faultEvents(eventSentences<'tale.say.crash'>('tale'), ['crash']));
const said = (type: string, data: { readonly [field: string]: string | number } = {}): string | undefined =>
  events.get(type)?.say?.(
    { timeUs: 0, seq: 0, type, node: 'n1', data },
    translator('en'),
    onlyNodes((id) => id.toUpperCase()),
  );

describe('the common faults', () => {
  it("use the concept's wording if it has any, or else the shared wording", () => {
    assert.equal(said('fault.crash'), 'N1 falls over.');
    assert.equal(said('fault.recover'), 'N1 recovers.');
    assert.equal(said('fault.slow', { factor: 4 }), 'N1 takes 4 times as long.');
  });

  it('name the sides of a partition in words', () => {
    for (const [data, sides] of [
      [{ groups: 'n1|n2,n3' }, 'N1 is cut off from N2 and N3'],
      [{ groups: 'n1,n2|n3' }, 'N1 and N2 are cut off from N3'],
      [{ groups: 'n1|n2,n3|n4' }, 'these groups are cut off from each other: N1; N2 and N3; N4'],
      [{ groups: 'us-east' }, 'US-EAST is cut off'],
      [{ link: 'n1-n2' }, 'N1 is cut off from N2'],
      [{ link: 'n1>n2' }, 'N1 cannot send to N2'],
      [{ link: 'web-app>main-db' }, 'WEB-APP cannot send to MAIN-DB'],
    ] as const)
      assert.equal(said('fault.cut', data), `The network is partitioned: ${sides}.`);
    assert.equal(said('fault.heal', { link: 'n1>n2' }), 'The link N1 to N2 has healed.');
  });

  it('leave no placeholder unfilled', () => {
    for (const type of events.keys())
      assert.ok(!/[{}]|say/.test(said(type, { factor: 2, by: 30, groups: 'n1|n2' }) ?? '{}'), type);
  });

  it('are offered as actions on nodes and messages', () => {
    assert.deepEqual(
      faultActions('freeze', 'drop').map(({ action, label, needs }) => [action, label, needs]),
      [
        ['freeze', 'action.freeze', 'node'],
        ['drop', 'action.drop', 'message'],
      ],
    );
  });
});
