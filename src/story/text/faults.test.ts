import { assert } from '../../../test/assert.ts';
import { commonWords } from '../languages/en/base.ts';
import { faultActions, faultEvents } from './faults.ts';
import { eventSentences } from './event-sentence.ts';
import { addStrings, translator } from './strings.ts';

addStrings('en', { ...commonWords, 'tale.say.crash': '{node} falls over.' });
const events = new Map(faultEvents(eventSentences<'tale.say.crash'>('tale'), ['crash']));
const said = (type: string, data: { readonly [field: string]: string | number } = {}): string | undefined =>
  events.get(type)?.say?.({ timeUs: 0, seq: 0, type, node: 'n1', data }, translator('en'), (id) => id.toUpperCase());

describe('the common faults', () => {
  it("use the concept's wording if it has any, or else the shared wording", () => {
    assert.equal(said('fault.crash'), 'N1 falls over.');
    assert.equal(said('fault.recover'), 'N1 recovers.');
    assert.equal(said('fault.slow', { factor: 4 }), 'N1 takes 4 times as long.');
    assert.equal(said('fault.cut', { groups: 'n1,n2|n3' }), 'The network is partitioned: N1, N2 | N3.');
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
