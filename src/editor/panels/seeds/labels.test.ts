import { assert } from '../../../../test/assert.ts';
import { subjectLabel } from './labels.ts';

describe('the subjects of a seed search', () => {
  const nodes = [
    { id: 'a', name: 'Guests' },
    { id: 'b.eu', name: 'Desk' },
  ];
  for (const [name, label] of [
    ['partP50.a', 'Median time: Guests'],
    ['undelivered.a>b.eu', 'Undelivered: Guests → Desk'],
    ['stored.price.a', 'Stored: price, Guests'],
    ['lostWrites', 'Lost writes'],
  ] as const)
    it(`puts ${name} in words`, () => assert.equal(subjectLabel({ of: 'readout', name }, nodes), label));
});
