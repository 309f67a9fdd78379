import { assert } from '../../../test/assert.ts';
import { addStrings, translator } from '../../story/text/strings.ts';
import { phrasebook } from './phrasebook.ts';

describe('a phrasebook', () => {
  const { say } = phrasebook({
    'book.wants': 'Wants {value}',
    'book.nothing': 'Wants nothing',
    'book.tea': 'tea',
    'book.hops': 'find({count} {count|hop|hops})?',
  });
  addStrings('nl', {
    'book.wants': 'Wil {value}',
    'book.nothing': 'Tevreden',
    'book.tea': 'thee',
    'book.hops': '{count} {count|stap|stappen}',
  });

  for (const [what, own, expected] of [
    ['translates the values in a text', 'Wants tea', 'Wil thee'],
    ['keeps an author’s value', 'Wants {x} $&', 'Wil {x} $&'],
    ['prefers the longer template', 'Wants nothing', 'Tevreden'],
    ['reads punctuation literally, and counts as numbers', 'find(1 hop)?', '1 stap'],
    ['joins a list of nodes in the reader’s language', 'Wants n1, n2 and n3', 'Wil n1, n2 en n3'],
    ['matches only whole texts', 'teapot', 'teapot'],
  ] as const)
    it(what, () => assert.equal(say(own, translator('nl')), expected));
});
