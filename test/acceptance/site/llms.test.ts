import MarkdownIt from 'markdown-it';
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { assert } from '../../assert.ts';

// These have no types. A computed URL stops the compiler from looking for them.
const load = (path: string) => import(new URL(`../../../tools/docs/${path}`, import.meta.url).href);
const manifest = await (await load('manifest.mjs')).readManifest();
const { llmsText } = await load('llms.mjs');

const text: string = llmsText(manifest, 'package');
const blocksOf = (markdown: string) => new MarkdownIt().parse(markdown, {});
/** What it says about each tag, up to the next. */
const sections = text.split(/^(?=\*\*`<ds-)/m);
const sectionOf = (tag: string) => sections.find((each) => each.startsWith(`**\`<${tag}>`))!;

describe('llms.txt', () => {
  for (const place of ['package', 'site'])
    it(`has a title, a summary, a body without headings, and then only lists of links, in the ${place}`, () => {
      const blocks = blocksOf(llmsText(manifest, place));
      const outline = blocks.filter(({ level, nesting }) => level === 0 && nesting >= 0).map(({ tag }) => tag);
      assert.match(outline.join(' '), /^h1 blockquote(?: (?:p|ul|ol|table|code))+(?: h2 ul)+$/);
      const lists = blocks.slice(blocks.findIndex(({ tag }) => tag === 'h2'));
      for (const { content } of lists.filter(({ type, level }) => type === 'inline' && level > 1))
        assert.match(content, /^\[[^\]]+\]\([^)\s]+\)(?:: .+)?$/);
    });

  it('leads with a tag, as the manual does, and has a whole script for other topics', () => {
    const fences = blocksOf(text).flatMap(({ type, content }) => (type === 'fence' ? content : []));
    assert.match(fences[0]!, /^<ds-raft-cluster .*fault=/);
    assert.ok(fences.some((content) => /^sequenceDiagram\n +%% ds state/.test(content)));
  });

  it('teaches fault before timed actions, and lists it only for the elements that take it', () => {
    assert.ok(text.indexOf('fault="crash follower"') < text.indexOf('<ds-at'));
    assert.match(sectionOf('ds-raft-cluster'), /\n\n- Usual faults: fault="crash leader", /);
    assert.ok(!sectionOf('ds-paxos').includes('fault="'));
    assert.ok(!/^Every diagram also has: .*\bfault\b/m.test(text));
  });

  it('gives defaults and ranges, and warns of what is there unasked', () => {
    const queue = sectionOf('ds-message-queue');
    assert.match(queue, /^- There unless you change it: .*groups="A:3,B:1,C:1"/m);
    assert.ok(queue.includes('- broker-session="3s" (500ms..1h): '));
    assert.match(sectionOf('ds-node'), /^- replicas \(0\.\.64\): .* Default: service 2, /m);
    assert.ok(sectionOf('ds-network-partition').includes('- partition-at="never" '));
  });

  it('states the network of the protocols once, because it is the same', () => {
    const networks = (manifest.modules as { declarations: { attributes?: { name: string }[] }[] }[])
      .flatMap(({ declarations }) => declarations)
      .map(({ attributes = [] }) => attributes.filter(({ name }) => /^(?:latency|jitter|loss|fifo)$/.test(name)))
      .filter((network) => network.some(({ name }) => name === 'fifo'));
    assert.equal(new Set(networks.map((each) => JSON.stringify(each, ['name', 'default']))).size, 1);
  });

  it('has an example of each action that takes arguments', () => {
    for (const section of sections)
      for (const [, action] of section.matchAll(/^- do ([\w-]+) \(/gm))
        assert.ok(new RegExp(`do="${action} [^"]*=`).test(section), `${action} has no example`);
  });

  for (const [at, { info, content }] of blocksOf(text)
    .filter(({ type }) => type === 'fence')
    .entries())
    it(`passes check without a note in example ${at + 1}, ${/[\w-]+/.exec(content)![0]}`, async () => {
      const file = info === 'ds' ? 'post.mmd' : 'post.html';
      const machine = new FakeMachine({ [file]: content });
      await runCommand(['check', file], machine);
      assert.match([...machine.said, ...machine.complaints].join('\n'), /^post\.\w+: \d+ diagrams?, no problems$/);
    });
});
