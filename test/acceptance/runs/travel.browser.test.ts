/** A link, a saved file and Copy HTML all bring a diagram back as its reader left it. */
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import { wordsOf } from '../../visible-text.ts';
import { clear, figureIn, inside, messagesOf, put, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const tags: readonly (readonly [slug: string, attributes: string, children?: string])[] = [
  ['overview', ''],
  ['raft-cluster', 'nodes="3" names="Ada, Bo, Cy"'],
  ['cap-theorem', ''],
  ['network-partition', 'scenario="default"'],
  ['replication', 'mode="async"'],
  ['load-balancer', 'algorithm="least-connections"'],
  ['hash-ring', 'servers="4" fault="crash s1"'],
  ['message-queue', ''],
  ['service-mesh', ''],
  ['observability', ''],
  ['system', 'flow="users > api > db"'],
  ['network-partition', 'scenario="split-brain"'],
  ['gossip', ''],
  ['raft-cluster', 'nodes="3" fault="crash follower" names="Ada, Bo, Cy"', '<ds-note>Two of three go on.</ds-note>'],
];

async function opened(markup: string): Promise<Figure> {
  const figure = figureIn(put(markup));
  await figure.ready;
  return figure;
}

const copyOf = async (figure: Figure): Promise<string> => (await figure.toHtml()).replace(/^<script.*\s*/, '');

/** What a reader would compare. */
function looksOf(figure: Figure) {
  const { concept, moment, state } = figure.engine.session;
  const { name: picture, moment: drawn } = choosePicture(concept, moment);
  return {
    hash: figure.snapshot().hash,
    nodes: concept.nodes(state),
    names: concept.nodes(state).map((id) => moment.name(id)),
    picture,
    layers: [moment.settings['show'], ...(drawn.omitted ?? [])],
  };
}

/** A reader crashes the last node that can crash, a little into the story, and watches for three seconds. */
async function crashAsReader(figure: Figure, seconds = 6): Promise<void> {
  const { session } = figure.engine;
  await figure.seek(figure.currentTime + seconds * session.pace);
  const nodes = [...session.concept.nodes(session.state)].reverse();
  assert.ok(nodes.some((id) => session.actions.act('crash', id, undefined, 'user').ok));
  await figure.seek(figure.currentTime + 3 * session.pace);
}

describe('a diagram that travels', () => {
  const { fetch } = globalThis;
  const serve = (file: string) => (globalThis.fetch = () => Promise.resolve(new Response(file)));

  afterEach(() => {
    globalThis.fetch = fetch;
    clear();
    history.replaceState(null, '', location.href.split('#', 1)[0]);
  });

  async function assertOpensAs(markup: string, timeMs: number, looks: ReturnType<typeof looksOf>): Promise<Figure> {
    clear();
    const figure = await opened(markup);
    await until(() => figure.currentTime === timeMs, `${timeMs} ms in ${markup}`);
    assert.deepEqual({ ...looksOf(figure), markup }, { ...looks, markup });
    assert.deepEqual(messagesOf(figure), [], markup);
    return figure;
  }

  for (const [[slug, attributes, children = ''], form] of pairs(tags, ['a link', 'a file', 'HTML'] as const, 'travel'))
    it(`as ${form} keeps the state, names and picture of <ds-${slug} ${attributes}> after a reader’s crash`, async () => {
      const tag = (own: string): string => `<ds-${slug} paused view="2d" ${own}>${children}</ds-${slug}>`;
      const figure = await opened(tag(attributes));
      await crashAsReader(figure);
      const { currentTime } = figure;
      const looks = looksOf(figure);

      if (form === 'a link') {
        history.replaceState(null, '', figure.permalink());
        await assertOpensAs(tag(attributes), currentTime, looks);
      } else if (form === 'a file') {
        serve(figure.export());
        await assertOpensAs(tag('src="run.json"'), currentTime, looks);
      } else {
        const copy = await copyOf(figure);
        const laterMs = currentTime + 10 * figure.engine.session.pace;
        await figure.seek(laterMs);
        const later = figure.snapshot().hash;

        assert.ok(!/scenario="(?:auto|intro)/.test(copy), copy);
        const pasted = await assertOpensAs(copy, currentTime, looks);
        // What the reader's crash has called off must not happen later either.
        await pasted.seek(laterMs);
        assert.equal(pasted.snapshot().hash, later, copy);
      }
    });

  it('is copied as it is written while nobody has acted', async () => {
    const children = [
      'The <a href="/raft">paper</a> explains it.',
      '  <ds-at time="2s" do="crash leader"></ds-at>',
      '  <ds-note time="1s">The leader is <ds-value name="leader">somebody</ds-value>.</ds-note>',
      '  <p slot="caption">This is term <ds-value for="raft" name="term"></ds-value>.</p>',
      '  <ds-chart name="term"></ds-chart>',
    ];
    const tag = ['<ds-raft-cluster id="raft" lang="de" view="2d" nodes="3" paused>', ...children, '</ds-raft-cluster>'];
    const figure = await opened(tag.join('\n'));
    assert.equal((await copyOf(figure)).trim(), tag.join('\n'));

    await figure.seek(1500);
    await until(() => /Server/.test(figure.notes.find(({ text }) => /leader is/.test(text))!.text), 'the live value');
    await crashAsReader(figure, 1);
    const copy = await copyOf(figure);
    for (const child of [
      children[0]!,
      ...children.slice(3),
      'is <ds-value name="leader">somebody</ds-value>.</ds-note>',
    ])
      assert.ok(copy.includes(child), copy);
    await assertOpensAs(copy, figure.currentTime, looksOf(figure));
  });

  for (const [written, copied] of [
    ['scenario="auto"', /^<ds-raft-cluster view="2d" time="\S+" paused>\n<\//],
    ['scenario="intro"', /^<ds-raft-cluster view="2d" time="\S+" paused>\n<\//],
    ['scenario="default"', /^<ds-raft-cluster scenario="default"/],
  ] as const)
    it(`names the story of ${written} in a copy as an author would`, async () => {
      const figure = await opened(`<ds-raft-cluster paused view="2d" ${written}></ds-raft-cluster>`);
      await figure.seek(figure.currentTime + 100);
      const copy = await copyOf(figure);
      assert.match(copy, copied);
      await assertOpensAs(copy, figure.currentTime, looksOf(figure));
    });

  it('keeps the story’s own fault in a copy beside one that a script has added', async () => {
    const figure = await opened('<ds-raft-cluster paused view="2d"></ds-raft-cluster>');
    assert.ok(figure.act('slow', 'n1').ok);
    await figure.seek(figure.engine.session.figure.span!.endMs);
    const copy = await copyOf(figure);
    assert.match(copy, /scenario="none"[^]*do="crash/);
    await assertOpensAs(copy, figure.currentTime, looksOf(figure));
  });

  it('keeps a note in a copy for as long as the reader saw it', async () => {
    const notes = '<ds-note time="0">All is well.</ds-note><ds-note>Never reached.</ds-note>';
    const figure = await opened(`<ds-load-balancer paused view="2d">${notes}</ds-load-balancer>`);
    const { openMs } = figure.engine.session.figure.span!;
    await crashAsReader(figure, 1);
    const copy = await assertOpensAs(await copyOf(figure), figure.currentTime, looksOf(figure));
    assert.deepEqual(
      [copy.notes.map(({ text }) => text), copy.engine.session.narration.caption],
      [['All is well.'], null],
    );
    await copy.seek(openMs + 1);
    assert.equal(copy.engine.session.narration.caption?.text, 'All is well.');
  });

  it('follows a link in the same tab, and scrolls to the right one of two tags without an id', async () => {
    const ring = '<ds-hash-ring paused view="2d"></ds-hash-ring>';
    const [first, second] = put(`${ring}<div style="height: 4000px"></div>${ring}`).querySelectorAll<Figure>(
      'ds-hash-ring',
    );
    await Promise.all([first!.ready, second!.ready]);
    const untouched = first!.snapshot().hash;
    await crashAsReader(second!);
    const [{ hash }, link] = [second!.snapshot(), second!.permalink()];
    assert.match(link, /#ds-hash-ring~2=/);
    second!.reset();

    location.hash = new URL(link).hash;
    await until(() => second!.snapshot().hash === hash, 'the linked run');
    const { top } = second!.getBoundingClientRect();
    assert.ok(top > -1 && top < innerHeight / 2, `The diagram is ${top} px from the top.`);
    assert.equal(first!.snapshot().hash, untouched);
  });

  it('takes from a file only the settings that its own tag lacks, until `src` is removed', async () => {
    const saved = (
      await opened('<ds-raft-cluster paused theme="dark" names="A, B, C" label="Saved"></ds-raft-cluster>')
    ).snapshot();
    assert.deepEqual([saved.formatVersion, saved.tagSettings], [4, { names: 'A,B,C', label: 'Saved' }]);
    serve(JSON.stringify({ ...saved, tagSettings: { ...saved.tagSettings, sync: 'other', speed: 'fast', hide: {} } }));

    const figure = await opened('<ds-raft-cluster paused view="2d" src="run.json" label="Own"></ds-raft-cluster>');
    await until(() => figure.names === 'A,B,C', 'the names of the file');
    assert.deepEqual([figure.label, figure.sync, figure.speed, messagesOf(figure)], ['Own', '', 1, []]);
    figure.removeAttribute('src');
    await until(() => figure.names === '', 'the names of the tag');
  });

  it('is saved as a file by the menu', async () => {
    const { click } = HTMLAnchorElement.prototype;
    const downloads: HTMLAnchorElement[] = [];
    const figure = await show('<ds-hash-ring paused view="2d" servers="3"></ds-hash-ring>');
    const button = () => [...inside(figure).querySelectorAll('button')].find((each) => wordsOf(each) === 'Save run');
    inside(figure).querySelector<HTMLElement>('.more-button')!.click();
    await until(() => button() !== undefined, 'the button');
    try {
      HTMLAnchorElement.prototype.click = function () {
        downloads.push(this);
      };
      button()!.click();
      await until(() => downloads.length > 0, 'the download');
    } finally {
      HTMLAnchorElement.prototype.click = click;
    }
    assert.equal(downloads[0]!.download, 'hash-ring.json');
    assert.equal(await (await fetch(downloads[0]!.href)).text(), figure.export());
  });
});
