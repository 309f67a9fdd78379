/** The colour of a flowchart's arrow agrees with the requests that it carries. */
import '../../../../src/elements/system/graph/index.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import '../../../../src/elements/system/system.late.ts';
import { at, momentAt } from '../../../../src/elements/system/testing.ts';
import type { TimedAction } from '../../../../src/models/kernel/scenario.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { assert } from '../../../assert.ts';

const zones = `flowchart LR
  users --> lb[Load balancer] --> w1[Web 1] & w2[Web 2] & w3[Web 3]
  w1 --> b1
  w2 --> b2
  w3 --> b3`;
/** Without names that show them to be alike, the balancer does not use one part in place of another. */
const unlike = zones.replaceAll(/\[Web \d]/g, '');
const chain = 'flowchart LR\n users --> api --> db';
const crash = at(1, 'crash', 'b2');
const drain = at(3, 'cut', 'lb > w2');

const cases: Record<string, readonly [flow: string, actions: readonly TimedAction[], fails: boolean]> = {
  'a zone has failed': [zones, [crash], true],
  'the failed zone is cut off': [zones, [crash, drain], false],
  'a healthy zone is cut off instead': [zones, [crash, at(3, 'cut', 'lb > w1')], true],
  'only one of two failed zones is cut off': [zones, [crash, at(1, 'crash', 'b3'), drain], true],
  'the balancer keeps calling the part that is cut off': [unlike, [crash, drain], true],
  'the cut has healed': [zones, [crash, drain, at(5, 'heal')], true],
  'the failed part is cut off, but has no substitute': [chain, [at(1, 'crash', 'db'), at(3, 'cut', 'api > db')], true],
};

describe('the arrow from the clients', () => {
  for (const [name, [flow, actions, fails]] of Object.entries(cases))
    it(`is ${fails ? 'red' : 'not red'} if ${name}`, () => {
      const moment = momentAt(12, { flow, actions });
      const arrow = pictureOf(concept, moment as never).paints.find(({ id }) => /^route\/users>\w+$/.test(id))!;
      const success = Number(concept.readouts(moment)['success']);
      assert.deepEqual({ isRed: arrow.tone === 'fail', fails: success < 1 }, { isRed: fails, fails });
    });
});
