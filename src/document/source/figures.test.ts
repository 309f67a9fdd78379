import { assert } from '../../../test/assert.ts';
import { parseTimedChildren } from '../../story/markup/timed-children.ts';
import { idsOf } from '../../story/text/message.ts';
import type { SourceProblem } from './diagnostics.ts';
import { findFigures } from './figures.ts';

const gossip = (attributes = '', content = ''): string => `<ds-gossip ${attributes}>${content}</ds-gossip>`;
const linesOf = (problems: readonly SourceProblem[]): string[] => problems.map(({ line, text }) => `${line}: ${text}`);

describe('a figure in a page’s source', () => {
  it('takes its language and direction from the closest element that has them, or else from the post', () => {
    const languageOf = (html: string, around = {}): string => {
      const { language, rightToLeft } = findFigures(html, false, around).figures[0]!;
      return rightToLeft ? `${language} rtl` : language;
    };
    assert.equal(languageOf(`<div lang="ar" dir="RTL">${gossip()}</div>`, { lang: 'de' }), 'ar rtl');
    assert.equal(languageOf(gossip('dir="ltr"'), { lang: 'he', dir: 'rtl' }), 'he');
    assert.equal(languageOf(gossip('lang="{{ lang }}"')), 'en');
  });

  it('has the steps that name it in its own post, and none without an id', () => {
    const post = (text: string): string => `<article>${gossip('id="a"')}<p data-ds-for="a">${text}</p></article>`;
    const others = '<p data-ds-for="">Nameless</p><p data-ds-for="b">Lost</p>';
    const { figures } = findFigures(post('One') + post('Two') + gossip() + others);
    assert.deepEqual(
      figures.map(({ steps }) => steps.map(({ textContent }) => textContent)),
      [['One'], ['Two'], []],
    );
  });

  it('has its own content and stills, apart from those of its strip', () => {
    const still = (name: string): string => `<img class="ds-poster" src="${name}.svg">`;
    const content = `${still('a')}<ds-chart>${still('b')}</ds-chart>`;
    const html = `${gossip()}${gossip('', content)}<ds-sequence></ds-sequence>`;
    const { figures, views } = findFigures(html);
    const spans = [figures[1]!.content, ...figures[1]!.posters, ...views[0]!.posters];
    assert.deepEqual(
      spans.map(({ from, to }) => html.slice(from, to)),
      [content, still('a'), still('b')],
    );
    assert.deepEqual(
      views.map(({ slug, parent }) => [slug, parent && figures.indexOf(parent)]),
      [
        ['chart', 1],
        ['sequence', undefined],
      ],
    );
  });

  it('gets back a child that a blank line has moved out, with one problem and no other change', () => {
    for (const child of [
      '<ds-at time="1s" do="heal"></ds-at>',
      '<div data-ds="at" data-ds-time="1s" data-ds-do="heal"></div>',
    ]) {
      const { figures, strays } = findFigures(`<p><ds-gossip>Text</p>${child}</ds-gossip>`);
      const { actions, problems } = parseTimedChildren(figures[0]!.children);
      assert.deepEqual(
        [actions, problems.flatMap(idsOf), strays],
        [[{ timeMs: 1000, action: 'heal' }], ['child.blank-line'], []],
      );
    }
  });

  it('is left out with a problem if it is not closed, or is inside another diagram', () => {
    const { figures, problems } = findFigures(
      `${gossip('', '\n<ds-swim></ds-swim><ds-chart></ds-chart>')}\n<ds-paxos />`,
    );
    assert.deepEqual(
      [figures.map(({ slug }) => slug), problems.map(({ line, ids }) => `${line} ${ids}`)],
      [['gossip'], ['2 markup.unsupported-child', '3 markup.unclosed-tag']],
    );
  });

  it('is not found in a page that ends inside a tag, which is reported', () => {
    for (const [ending, problem] of Object.entries({
      '<ds-swim id="a"': '2: the tag <ds-swim is missing its closing >',
      '</p': '2: the tag </p is missing its closing >',
      '<ds-swim id="a"\nlabel="b>': '3: the quote after label= in <ds-swim> is never closed',
      "<ds-swim a b c='d>": '2: the quote after c= in <ds-swim> is never closed',
      [`<${'x'.repeat(50)}`]: `2: the tag <${'x'.repeat(40)} is missing its closing >`,
    })) {
      const { figures, problems } = findFigures(`${gossip()}\n${ending}`);
      assert.deepEqual([figures, linesOf(problems)], [[], [problem]]);
    }
  });

  it('reports a character reference that HTML does not define, on its tag or on a child', () => {
    const { problems } = findFigures(
      gossip('label="&eacute;&semi; &amp;nope;"\nnames="A&nope;"', '\n<ds-at do="&what;"></ds-at>'),
    );
    assert.deepEqual(
      linesOf(problems).map((text) => text.replace(/ is not supported.*/, '')),
      ['2: <ds-gossip> names="A&nope;": &nope;', '3: <ds-gossip> do="&what;": &what;'],
    );
  });

  it('is skipped with a note if its tag is not ours, unless it is inside a diagram', () => {
    const page = [
      '<ds-button></ds-button>',
      '<p data-ds="Card"></p>',
      '<p data-ds="Note"></p><ds-steps></ds-steps>',
      gossip('', '<ds-icon></ds-icon>'),
    ];
    assert.deepEqual(linesOf(findFigures(page.join('\n')).notes), [
      '1: <ds-button> is not a built-in element; skipped',
      '2: <p data-ds="Card"> is not a built-in element; skipped',
    ]);
  });
});
