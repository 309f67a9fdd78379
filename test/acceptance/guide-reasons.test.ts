/** Plays every attempt at each of the guide's challenges. */
import { checkChallenge } from '../../src/cli/challenge/check.ts';
import { readPage } from '../../src/cli/source/page.ts';
import { FakeMachine } from '../../src/cli/testing.ts';
import { assert } from '../assert.ts';
import { sourceOf } from './guide-page.ts';

const page = await readPage('index.html', new FakeMachine({ 'index.html': await sourceOf('index.html') }));
const challenges = page.root.querySelectorAll('ds-challenge');

describe("the reasons of the guide's challenges", () => {
  it('covers a challenge in the steps of each of the eleven chapters', () =>
    assert.equal(challenges.filter((element) => element.closest('.steps')).length, 11));

  for (const element of challenges)
    it(`${element.getAttribute('for')}: every loss has a reason, and every dead end is marked`, async () => {
      const diagram = [...page.diagrams.values()].find(({ figure }) => figure.id === element.getAttribute('for'))!;
      const remarks = await checkChallenge(element, diagram);
      assert.equal(remarks.map(({ line, text }) => `${line}: ${text}`).join('\n'), '');
    });
});
