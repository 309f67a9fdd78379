/** Conditions test the mechanism, so a figure tells the same story with an author's own keys, values and commands. */
import { builtInFigures, fullName } from '../../../src/document/source/figure-source.ts';
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { sharedSourceOf } from './shared-source.ts';
import { open, positionsOf, tagOf } from './support.ts';

const argument = /key|value|command|item|path|number/;
/** `set` takes a setting's value, `poison` is a keyword, and Chord's key is a place on its ring. */
const samples = new RegExp(
  String.raw`(?<!set [^;"]*)\b(?:${argument.source})=(?!"|poison|26\b)([^\s;"#]+)|\binitial="(\w+)=([^"]+)"`,
  'g',
);

/** The last is what the models themselves write as background traffic. */
const vocabularies: readonly ((at: number) => string)[] = [
  (at) => ['user', 'tea', 'B7', '€15', 'book', 'pen'][at]!,
  (at) => 'xyzabcdef'[at]!,
];

/** Replaces the data wherever it is a whole word: in actions, settings and captions. */
function withOwnData(source: string, wordAt: (at: number) => string): string {
  const data = [...new Set([...source.matchAll(samples)].flatMap((match) => match.slice(1).filter(Boolean)))];
  const other = (old: string): string => {
    const at = data.indexOf(old);
    return /^\d+$/.test(old) ? String(79 - at) : (old.startsWith('/') ? '/' : '') + wordAt(at);
  };
  const replaced = (text: string, before: string): string =>
    text.replace(new RegExp(`(?<=${before})(?:${data.join('|')})(?![\\w-])`, 'g'), other);
  if (data.length === 0) return source;
  return source
    .replace(/(?<= do=")[^"]*/g, (text) => replaced(text, `(?:${argument.source})=`))
    .replace(/(?<= (?:initial|routes|readout)=")[^"]*/g, (text) => replaced(text, '^|[ ,=.]'))
    .replace(/(?<=<ds-note[^<]*">)[^<]*/g, (text) => replaced(text, '^|[ “]'));
}

/** For each position of the switch, the captions that appear and the waits that never end. */
const told = async (markup: string) =>
  (await positionsOf(await open(markup))).map(({ rehearsal, story }) => ({
    captions: rehearsal!.beats.map(({ caption }) => caption),
    missed: story.recipe.timing?.own.filter(({ missed }) => missed).map(({ when }) => when) ?? [],
  }));

describe('with other keys, values and commands', () => {
  for (const figure of builtInFigures.filter(({ slug, scenario }) => scenario && slugs.includes(slug)))
    it(`${fullName(figure)} shows the same captions`, async () => {
      // A source takes long to write, and most figures have no data.
      const { actions } = (await conceptOf(figure.slug)).scenarios.get(figure.scenario!)!;
      if (
        !actions.some(
          ({ action, args = {} }) => action !== 'set' && Object.keys(args).some((name) => argument.test(name)),
        )
      )
        return;
      const source = await sharedSourceOf(figure);
      const copies = vocabularies.map((each) => withOwnData(source, each)).filter((copy) => copy !== source);
      if (copies.length === 0) return assert.equal(source.match(samples), null);
      const expected = await told(source);
      for (const copy of copies) assert.deepEqual(await told(copy), expected, copy);
    });
});

describe('a caption that quotes data', () => {
  const at = (time: string, command: string): string => `<ds-at time="${time}" do="${command}"></ds-at>`;
  const cases = [
    ['network-partition', 'last-write-wins', '', at('4500ms', 'write side-2 key=price value=€20'), '€8 is kept'],
    ['network-partition', 'last-write-wins', '', at('3s', 'write side-1 key=price value=€20'), '€12 is silently'],
    ['network-partition', 'crdt', '', at('4500ms', 'write side-2 key=cart value=jam'), 'both items'],
    ['raft-cluster', 'total-order-broadcast', '', at('280ms', 'write command=Z'), 'first “X”'],
    ['cap-theorem', 'stale-read', '', at('1ms', 'write n1 key=mugs value=7'), 'mug that is gone'],
    ['load-balancer', 'path-routing', 'routes="/a:b1 /b:b2" request-rate="20"', '', 'behind /images'],
    ['load-balancer', 'path-routing', 'routes="/images:b1 /:b2" request-rate="5"', '', '/images wait'],
    ['load-balancer', 'path-routing', 'routes="/images:b1 /cart:b2" request-rate="5"', '', '/cart has'],
    ['network-partition', 'vector-clocks', 'partition="n2|n1"', '', 'Price 12 has seen'],
  ] as const;
  for (const [slug, name, attributes, children, words] of cases)
    it(`is left out of ${slug} ${name} if it could mean other data: ${words}`, async () => {
      const says = async (markup: string) =>
        (await open(markup)).rehearsal!.beats.some(({ text }) => text.includes(words));
      assert.deepEqual(
        [await says(tagOf(slug, name)), await says(tagOf(slug, name, attributes, children))],
        [true, false],
      );
    });
});

it('A condition holds for the sample that its caption quotes, even if that is the only one', async () => {
  const children =
    '<ds-at time="500ms" do="write command=Tokyo"></ds-at><ds-note time="0" when="order-confirmed">Yes.</ds-note>';
  const { rehearsal } = await open(tagOf('raft-cluster', 'none', 'client-rate="0" until="1s" auto-pace', children));
  assert.equal(rehearsal!.beats.at(-1)!.text, 'Yes.');
});
