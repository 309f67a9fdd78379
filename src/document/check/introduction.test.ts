import { assert } from '../../../test/assert.ts';
import { documentedTags } from '../../../test/acceptance/subjects/documented-tags.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { noteLine } from '../../story/markup/write-markup.ts';
import { introductionCaptions } from '../source/introduction-captions.ts';
import { readPage } from '../source/page.ts';
import { checkPage } from './page.ts';

const read = (markup: string) => readPage('a.html', new FakeMachine({ 'a.html': markup }));

/** The notes on a page that has no problems. */
async function notesOn(markup: string): Promise<string> {
  const { problems, notes } = await checkPage(await read(markup));
  assert.deepEqual(problems, []);
  return notes.map(({ text }) => text).join('\n');
}

const captionsOf = async (markup: string) => introductionCaptions([...(await read(markup)).diagrams.values()][0]!);

const raft = (attributes = '', children = ''): string =>
  `<ds-raft-cluster id="r" ${attributes}>${children}</ds-raft-cluster>\n`;
const note = (time: string, attributes = ''): string => `<ds-note time="${time}" ${attributes}>Mine.</ds-note>`;
const ending = '<ds-note>Mine.</ds-note>';
const follower = (attributes = ''): string => `<ds-raft-cluster sync="r" ${attributes}></ds-raft-cluster>`;
const lost = /Add scenario="auto" to keep the built-in story, or scenario="default" if this is intended/;

describe('check, on a tag that loses its introduction', () => {
  const edits: Record<string, (scenario: string) => string> = {
    'a note': (scenario) => raft(scenario, note('0s')),
    'an action': (scenario) => raft(scenario, '<ds-at time="10ms" do="write"></ds-at>'),
    'a follower': (scenario) => raft(scenario) + follower(),
    'a chart inside': (scenario) => raft(scenario, '<ds-chart></ds-chart>'),
    'a value': (scenario) => `${raft(scenario)}<ds-value for="r" name="term"></ds-value>`,
    'a button': (scenario) => `${raft(scenario)}<button commandfor="r" command="--crash n1">Crash</button>`,
    time: (scenario) => raft(`${scenario} time="500ms" paused`),
    until: (scenario) => raft(`${scenario} until="2s"`),
    hide: (scenario) => raft(`${scenario} hide="n5"`),
    expect: (scenario) => raft(`${scenario} expect="one-leader" until="2s"`),
  };
  for (const [name, edited] of Object.entries(edits))
    it(`advises auto after ${name}, and accepts both cures`, async () => {
      assert.match(await notesOn(edited('')), lost);
      for (const cure of ['auto', 'default']) assert.equal(await notesOn(edited(`scenario="${cure}"`)), '', cure);
    });

  it('advises it for a follower too', async () => {
    assert.equal((await notesOn(raft() + follower())).split(lost).length, 3);
  });

  it('leaves a story of reading steps alone, with its followers', async () => {
    assert.equal(await notesOn(`${raft()}${follower()}<p data-ds-for="r" data-ds-time="1s">Now.</p>`), '');
  });
});

describe('check, on a tag with scenario="auto"', () => {
  const auto = 'scenario="auto"';
  const defeating = `${auto} loss="100%"`;

  for (const slug of documentedTags.keys())
    it(`accepts a note in place of every caption of the ${slug}`, async () => {
      const tag = (children = ''): string => `<ds-${slug} ${auto}>${children}</ds-${slug}>`;
      const captions = await captionsOf(tag());
      assert.ok(captions.length > 1);
      const notes = captions.map(({ fromMs }, at) => noteLine({ fromMs, untilMs: Infinity, text: `Part ${at}.` }));
      assert.equal(await notesOn(tag(notes.join(''))), '');
    });

  it('blames the setting that defeats the ending, and neither auto nor a note nor an action', async () => {
    for (const child of ['', note('0s', 'until="100ms"'), '<ds-at time="10ms" do="slow n5"></ds-at>'])
      assert.match(await notesOn(raft(defeating, child)), /Change or remove loss="100%"\. /, child);
  });

  it('accepts an ending that the author’s note or action replaces', async () => {
    assert.equal(await notesOn(raft(defeating, note('20s'))), '');
    assert.ok(
      !/ending/.test(await notesOn(raft(auto, '<ds-at time="10ms" do="crash n1; crash n2; crash n3"></ds-at>'))),
    );
  });

  it('advises fault for a fault on top of the story’s own, and accepts the one that it suggests', async () => {
    const stacked = raft(auto, '<ds-at time="10ms" do="crash n2"></ds-at><ds-at time="1s" do="recover n2"></ds-at>');
    const [, cure] = /on top of the story's own fault \(crash leader\).* (fault=".+") on the tag/.exec(
      await notesOn(stacked),
    )!;

    assert.equal(cure, 'fault="crash n2 then recover n2"');
    assert.equal(await notesOn(raft(cure)), '');
    assert.match(await notesOn(stacked), /^<ds-at.*> comes on top/);
  });

  it('advises fault="none" for a fault that waits for a condition', async () => {
    const waiting = '<ds-at when="term>=1" do="crash n2"></ds-at>';

    assert.match(await notesOn(raft(auto, waiting)), /comes on top .* add fault="none" to the tag/);
    assert.equal(await notesOn(raft('fault="none"', waiting)), '');
  });

  it('does not advise fault for more steps than it can have', async () => {
    const steps = Array.from(
      { length: 9 },
      (_, at) => `<ds-at time="${at + 1}ms" do="slow n2 factor=${at + 2}"></ds-at>`,
    );
    assert.ok(!/comes on top/.test(await notesOn(raft(auto, steps.join('')))));
  });

  it('asks for an ending if the author’s action leaves none, and accepts the note that it suggests', async () => {
    const mesh = (more = '') =>
      `<ds-service-mesh services="frontend > search" split="v1:80,v2:20" scenario="auto">
        <ds-at time="6s" do="crash" target="search v2"></ds-at>${more}
      </ds-service-mesh>`;
    assert.match(await notesOn(mesh()), /ends without a caption.*<ds-note> without a time/);
    assert.ok(!/ends without/.test(await notesOn(mesh(ending))));
  });

  it('tells a follower without an ending where its own belongs', async () => {
    assert.match(await notesOn(raft(auto) + follower('loss="100%"')), /Add a <ds-note> without a time/);
    assert.equal(await notesOn(raft(auto) + follower('loss="100%"').replace('>', `>${ending}`)), '');
  });

  it('notes a note that never appears, and one that just misses a built-in caption', async () => {
    assert.match(await notesOn(raft(auto, note('100ms', 'when="term=99"'))), /never appears: when="term=99"/);

    const { fromMs } = (await captionsOf(raft()))[1]!;
    assert.match(await notesOn(raft(auto, note(`${fromMs - 3}ms`))), /To reword that caption, write time="/);
  });
});
