/** Frameworks write attributes and children in any order, and the diagram must not depend on it. */
import * as fc from 'fast-check';
import { assert } from '../../assert.ts';
import { isDeep } from '../../options.ts';
import { clear, put, until } from '../support.ts';
import type { Figure } from '../support.ts';

type Write = readonly [attribute: string, value: string] | string;

interface Case {
  readonly tag: string;
  readonly base: string;
  /** One of these is always written, so that the run starts over. */
  readonly restarts: readonly Write[];
  readonly others: readonly Write[];
}

const raft = {
  tag: 'ds-raft-cluster',
  restarts: [
    ['seed', '7'],
    ['learners', '1'],
  ],
  others: [
    ['nodes', '3'],
    ['latency', '30ms'],
    ['time', '700ms'],
    ['until', '4s'],
    ['names', 'a, b, c'],
    '<ds-at time="400ms" do="crash n2"></ds-at>',
    '<ds-note time="300ms">A caption.</ds-note>',
  ],
} as const;

const cases: readonly Case[] = [
  { ...raft, base: '' },
  { ...raft, base: 'scenario="default"' },
  {
    tag: 'ds-network-partition',
    base: 'scenario="split-brain"',
    restarts: [['seed', '7']],
    others: [
      ['latency', '80ms'],
      ['heal-at', '7s'],
      ['time', '2500ms'],
      ['label', 'Two sides'],
      '<ds-at time="5s" do="write side-1 key=price value=3"></ds-at>',
    ],
  },
];

const markupOf = ({ tag, base }: Case, writes: readonly Write[] = []): string => {
  const attributes = writes.flatMap((each) => (typeof each === 'string' ? [] : `${each[0]}="${each[1]}"`));
  const children = writes.filter((each) => typeof each === 'string');
  return `<${tag} view="2d" paused ${base} ${attributes.join(' ')}>${children.join('')}</${tag}>`;
};

function write(figure: Figure, each: Write): void {
  if (typeof each === 'string') figure.insertAdjacentHTML('beforeend', each);
  else figure.setAttribute(...each);
}

async function rested(figure: Figure): Promise<void> {
  const { session } = figure.engine;
  await figure.ready;
  await figure.updateComplete;
  await until(() => !session.figure.isPreparing && !session.clock.underway && !figure.isUpdatePending, 'its run');
}

async function outcomeOf(figure: Figure) {
  await rested(figure);
  const { span, isFigure } = figure.engine.session.figure;
  const outcome = { run: figure.snapshot(), captions: figure.notes, picture: figure.picture, span, isFigure };
  clear();
  return outcome;
}

const started = async (markup: string): Promise<Figure> => {
  const figure = put(markup).firstElementChild as Figure;
  await rested(figure);
  return figure;
};

/** The same writes, in two orders. */
const twoOrders = ({ restarts, others }: Case) =>
  fc.tuple(fc.constantFrom(...restarts), fc.subarray([...others], { minLength: 2 })).chain(([first, rest]) => {
    const shuffled = fc.shuffledSubarray([first, ...rest], { minLength: rest.length + 1 });
    return fc.tuple(shuffled, shuffled);
  });

/** All writes forwards and backwards, which has any two of them in both orders. `DS_DEEP=1` adds random orders. */
function optionsFor({ restarts, others }: Case): fc.Parameters<[[Write[], Write[]]]> {
  const examples = restarts.map((first): [[Write[], Write[]]] => [[[first, ...others], [first, ...others].reverse()]]);
  return { seed: 1, examples, numRuns: examples.length + (isDeep ? 6 : 0), endOnFailure: true };
}

describe('the order in which markup is written', () => {
  afterEach(clear);

  it('still separates writes by a seek or an action between them', async () => {
    const figure = await started(markupOf(cases[1]!));
    for (const [seed, between] of [
      ['2', () => figure.seek(500)],
      ['3', () => figure.act('crash', 'n1')],
    ] as const) {
      figure.setAttribute('seed', seed);
      void between();
      figure.setAttribute('latency', `${seed}0ms`);
      assert.ok(figure.snapshot().actions.some(({ action, by }) => action === 'set' && by === 'script'));
    }
  });

  for (const given of cases) {
    const name = `<${given.tag} ${given.base}>`;

    it(`does not matter before ${name} is on the page`, () =>
      fc.assert(
        fc.asyncProperty(twoOrders(given), async ([parsed, written]) => {
          const expected = await outcomeOf(await started(markupOf(given, parsed)));
          const box = document.createElement('div');
          box.innerHTML = markupOf(given);
          const figure = box.firstElementChild as Figure;
          customElements.upgrade(figure);
          for (const each of written) {
            write(figure, each);
            // Frameworks read a property before they write it, which resolves the settings that are there so far.
            assert.ok(figure.scenario);
          }
          put('').append(figure);
          assert.deepEqual(await outcomeOf(figure), expected);
        }),
        optionsFor(given),
      ));

    it(`does not matter when one task changes a running ${name}`, () =>
      fc.assert(
        fc.asyncProperty(twoOrders(given), async (orders) => {
          const outcomes = [];
          for (const order of orders) {
            const figure = await started(markupOf(given));
            await figure.seek(1000);
            for (const each of order) write(figure, each);
            outcomes.push(await outcomeOf(figure));
          }
          assert.deepEqual(outcomes[0], outcomes[1]);
        }),
        optionsFor(given),
      ));
  }
});
