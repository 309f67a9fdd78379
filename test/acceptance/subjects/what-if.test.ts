/** A reader can ask any tag what would have happened with another value, with its switch or in its menu. */
import { RunExport } from '../../../src/elements/base/sharing/run-export.ts';
import { attributeOf } from '../../../src/models/kernel/settings.ts';
import type { SettingValue } from '../../../src/models/kernel/settings.ts';
import { outlineOf, storyFrom } from '../../../src/story/markup/outline.ts';
import { settingText } from '../../../src/story/markup/write-markup.ts';
import { readSnapshot } from '../../../src/story/run/read-snapshot.ts';
import { startWithIds } from '../../../src/story/story.ts';
import { noteAt } from '../../../src/story/text/choose-caption.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, modelSlugs } from '../../golden.ts';
import { elementIn } from '../../parsed-page.ts';
import { pairs } from '../../sample.ts';
import { copyOf, opened, play, press } from '../play/experiments.ts';
import type { Played } from '../play/experiments.ts';
import { checkCaptions } from '../truth/support/checked-notes.ts';
import type { Cases } from './tags.ts';

const concepts = (await Promise.all(modelSlugs.map(conceptOf))).filter(({ subjects }) => subjects);

/** The bare tag, and the first of each pair. */
async function tagsOf(slug: string): Promise<string[]> {
  const cases: Cases = (await import(`./cases/${slug}.ts`)).cases;
  return [...new Set(['', ...cases.pairs.map(([first]) => first!)])];
}

async function endingOf(session: Played) {
  await session.playhead.seeking.arrived();
  const { run, figure } = session;
  run.seek(figure.span!.endMs);
  return { scenario: run.recipe.scenario, endMs: run.nowMs, hash: run.timeline.hash() };
}

/** The attributes with one setting written anew. */
function rewritten({ settings }: Played, attributes: string, name: string, value: SettingValue): string {
  const spec = settings.specs.get(name)!;
  const attribute = attributeOf(name, spec);
  const others = attributes.replace(new RegExp(`(?<=^| )${attribute}(?:="[^"]*")?(?= |$)`), '');
  if (typeof value === 'boolean') return value ? `${others} ${attribute}` : others;
  return `${others} ${attribute}="${settingText(value, spec)}"`;
}

/**
 * The ending of one tag's settings with the subject of another. It has that tag's nodes too, and whatever else only that
 * tag implies.
 */
async function endingWithSubject(tag: Played, written: Played, name: string) {
  const { concept, settings, markup } = written;
  const { scenario, implied = {} } = tag.settings.introduction!;
  const isSameSubject = settings.get('scenario') === scenario;
  const isOfNodes = (each: string): boolean => /integer|enum/.test(settings.specs.get(each)!.kind);
  const isLost = (each: string): boolean =>
    isSameSubject && each in implied && !(each in { ...settings.introduction!.implied });
  const kept = Object.keys(concept.settings).filter(
    (each) => each !== name && settings.textOf(each) === null && (isOfNodes(each) || isLost(each)),
  );
  const differs = (each: string): boolean => tag.settings.get(each) !== settings.get(each);
  if (isSameSubject && !kept.some(differs)) return endingOf(written);

  const pinned = settings.written.copy();
  for (const each of kept) if (each in implied || differs(each)) pinned.writeValue(each, tag.settings.get(each));

  // A tag takes a given subject when it follows another.
  const outline = outlineOf(concept, { ...markup.authored, settings: pinned, lead: 'story', leader: tag.settings });
  const run = startWithIds(storyFrom(outline, written.story.text));
  run.seek(outline.span!.endMs);
  return { scenario, endMs: run.nowMs, hash: run.timeline.hash() };
}

const hasEnding = ({ scenario, concept, moment }: Played): boolean =>
  noteAt(scenario, concept.captions, moment)?.isEnding === true;

const changesSubject = ({ concept, settings }: Played): boolean =>
  concept.questions![String(settings.get('scenario'))]?.(settings.values, (name) => settings.textOf(name) !== null)
    ?.changesSubject === true;

const flip = ({ whatIf }: Played) => whatIf.switch!.choose(1 - whatIf.switch!.position);

function choose(session: Played, name: string, value: SettingValue): boolean {
  const setting = session.concept.mainSettings!(session.moment).find((each) => each.name === name)!;
  return session.whatIf.choose(setting, value);
}

/** Every other choice in the menu, and the nearest other stop of each slider. */
function menuChoices({ concept, moment, run }: Played) {
  return concept.mainSettings!(moment).flatMap((setting) => {
    const now = setting.value ?? run.settings[setting.name];
    const values =
      'choices' in setting
        ? setting.choices.map(([value]) => value)
        : [setting.values.find((value) => value > Number(now)) ?? setting.values.at(-2)!];
    return values
      .filter((value) => value !== now && !setting.showsAtOnce)
      .map((value) => [setting.name, value] as const);
  });
}

const contextOf = ({ concept, settings }: Played) =>
  ({ host: elementIn(`<ds-${concept.slug}></ds-${concept.slug}>`), settings }) as never;

/** Opens a link to the present moment on a new page. */
async function linkTo(session: Played, attributes: string): Promise<Played> {
  const { slug } = session.concept;
  const link = JSON.stringify(new RunExport(contextOf(session), session).snapshot());
  const page = await opened(slug, attributes);
  const { recipe, timeMs } = readSnapshot(link, `ds-${slug}`, page.settings.specs, page.settings.values, page.concept);
  page.restore({ ...recipe, mode: page.settings.mode }, timeMs);
  await page.playhead.seeking.arrived();
  return page;
}

const shownBy = ({ run, concept, moment, narration, figure, whatIf }: Played) => ({
  hash: run.timeline.hash(),
  span: figure.span,
  picture: moment.settings['picture'],
  facts: concept.facts(moment),
  caption: narration.caption?.text,
  position: whatIf.switch?.labels?.[whatIf.switch.position] ?? whatIf.switch?.position,
});

for (const { slug, subjects, questions } of concepts)
  describe(`asking “what if?” of <ds-${slug}>`, () => {
    useIdleObservers();

    /** The tags as their authors wrote them. No test acts on these. */
    const tags = new Map<string, Promise<Played>>();
    const sharedTag = (attributes: string): Promise<Played> =>
      tags.get(attributes) ?? tags.set(attributes, opened(slug, attributes)).get(attributes)!;
    after(() => tags.clear());

    it('has a question for each subject', () => {
      assert.deepEqual(
        subjects!.filter(({ scenario }) => !questions![scenario]),
        [],
      );
    });

    it('replays the same subject with the switch, truthfully, and keeps that in a link and a copy', async () => {
      for (const attributes of await tagsOf(slug)) {
        const [tag, session] = [await sharedTag(attributes), await opened(slug, attributes)];
        const before = session.whatIf.switch;
        if ((!before && attributes === '') || changesSubject(tag)) continue;

        const own = await endingOf(session);
        const { name } = before!.subject!;
        flip(session);
        const ending = await endingOf(session);
        const written = await opened(slug, rewritten(tag, attributes, name, session.settings.get(name)));
        assert.deepEqual(ending, await endingWithSubject(tag, written, name), attributes);
        assert.notEqual(session.settings.get(name), tag.settings.get(name), attributes);
        assert.ok(hasEnding(session), `${attributes} has no ending`);
        await checkCaptions(slug, session.run.recipe, session.figure.span!);

        assert.deepEqual(shownBy(await linkTo(session, attributes)), shownBy(session), attributes);
        const copy = await copyOf(session);
        assert.deepEqual(
          [copy.run.timeline.hash(), copy.settings.get(name)],
          [ending.hash, session.settings.get(name)],
          attributes,
        );

        assert.deepEqual(session.whatIf.switch!.labels, before!.labels, attributes);
        flip(session);
        assert.deepEqual([await endingOf(session), session.varied], [own, false], attributes);
      }
    });

    // CAP's settings show their effect at once.
    if (slug !== 'cap-theorem') {
      it('replays the same subject with a choice in the menu, or else the subject of that choice', async () => {
        const tried = new Set<string>();
        const offers = new Map<string, [attributes: string, name: string, value: SettingValue][]>();
        for (const attributes of await tagsOf(slug)) {
          const tag = await sharedTag(attributes);
          const { scenario } = tag.run.recipe;
          if (tried.has(scenario)) continue;
          tried.add(scenario);

          for (const [name, value] of menuChoices(tag)) {
            const choice = `${name}=${value}`;
            offers.set(choice, [...(offers.get(choice) ?? []), [attributes, name, value]]);
          }
        }

        // The choices are spread over the subjects that offer them.
        for (const [choice, offered] of offers) {
          for (const [each, [attributes, name, value]] of pairs([...offers.keys()], offered, slug)) {
            if (each !== choice) continue;
            const tag = await sharedTag(attributes);
            const session = await opened(slug, attributes);
            const what = `${choice} in [${attributes}]`;
            assert.ok(choose(session, name, value), what);
            const ending = await endingOf(session);
            assert.ok(session.narration.caption, `${what} ends without a caption`);

            const written = await opened(slug, rewritten(tag, attributes, name, value));
            const asWritten = await endingOf(written);
            if (ending.hash === asWritten.hash && ending.endMs === asWritten.endMs) continue;
            assert.deepEqual(ending, await endingWithSubject(tag, written, name), what);
          }
        }
      });
    }

    it('can start a healthy system, in which nothing fails until Replay', async () => {
      for (const attributes of (await tagsOf(slug)).slice(0, 2)) {
        const session = await opened(slug, attributes);
        const own = await endingOf(session);
        session.actions.startHealthy();
        await session.playhead.seeking.arrived();
        const openMs = session.nowMs;
        play(session, 8);
        session.run.seek(Math.max(session.nowMs, own.endMs));

        assert.ok(session.clock.playing && session.hasExperiment && !session.narration.caption, attributes);
        assert.deepEqual(
          session.run.events(openMs + 1, session.nowMs).filter(({ type }) => type.startsWith('fault.')),
          [],
        );
        assert.equal((await linkTo(session, attributes)).yielded, 'all');
        assert.equal((await copyOf(session)).run.timeline.hash(), session.run.timeline.hash(), attributes);

        session.clock.replay('opening');
        assert.deepEqual(await endingOf(session), own);
      }
    });
  });

describe('a choice in the menu', () => {
  useIdleObservers();

  it('applies to the running system once the reader has made a fault, but not after a change of a rate', async () => {
    const session = await opened('load-balancer', 'algorithm="least-connections"');
    const { requestRate } = session.run.settings;
    assert.equal(choose(session, 'requestRate', 0), false);
    assert.equal(choose(session, 'algorithm', 'random'), true);
    assert.equal(session.run.settings['requestRate'], requestRate);

    await session.playhead.seeking.arrived();
    press(session, { action: 'crash', target: 'b2' });
    const { run } = session;
    assert.equal(choose(session, 'algorithm', 'round-robin'), false);
    assert.ok(session.run === run && run.settings['algorithm'] === 'round-robin');
  });

  it("leads back to the author's story", async () => {
    const session = await opened('replication');
    const own = await endingOf(session);
    choose(session, 'mode', 'leaderless');
    assert.equal((await endingOf(session)).scenario, 'intro-quorums');
    assert.equal((await linkTo(session, '')).whatIf.switch?.subject?.name, 'readQuorum');

    choose(session, 'mode', 'async');
    assert.deepEqual(await endingOf(session), own);
  });

  it('stays live in a named scenario', async () => {
    assert.equal(choose(await opened('replication', 'scenario="default"'), 'mode', 'sync'), false);
  });
});

describe("a tag's switch", () => {
  useIdleObservers();

  it('is there with `auto`, but not with `readonly`, a named scenario or the slider of an author', async () => {
    assert.ok((await opened('replication', 'scenario="auto"')).whatIf.switch);
    for (const attributes of ['readonly', 'scenario="intro"'])
      assert.equal((await opened('replication', attributes)).whatIf.switch, null, attributes);

    const own = await opened('replication', 'scenario="auto"', '<ds-slider name="fencing">Fence</ds-slider>');
    assert.deepEqual([own.whatIf.switch, own.figure.switch?.label], [null, 'Fence']);
  });

  it('leads from the bare mesh and queue to the story about its setting, and compares both values there', async () => {
    for (const [slug, other, usual] of [
      ['service-mesh', 'retries="0"', 'retries="2"'],
      ['message-queue', 'delivery="at-most-once"', 'delivery="at-least-once"'],
    ] as const) {
      const session = await opened(slug);
      for (const attributes of [other, usual]) {
        flip(session);
        assert.deepEqual(await endingOf(session), await endingOf(await opened(slug, attributes)), attributes);
        assert.ok(hasEnding(session), attributes);
      }
    }
  });

  it('is left out where no other value would end differently', async () => {
    for (const [slug, attributes] of [
      ['message-queue', 'brokers="1" replication-factor="1"'],
      ['message-queue', 'brokers="1" acks="1"'],
      ['replication', 'mode="leaderless" replicas="2"'],
      ['load-balancer', 'sticky algorithm="ip-hash"'],
    ] as const)
      assert.equal((await opened(slug, attributes)).whatIf.switch, null, attributes);
  });

  it('is left out of synchronized tags, which compare their values already', async () => {
    const leader = await opened('replication', 'scenario="auto" mode="async"');
    const follower = await opened('replication', 'sync="a" mode="sync"');
    leader.figure.followers.add(follower.figure);
    follower.follow(leader, []);
    assert.deepEqual([leader.whatIf.switch, follower.whatIf.switch], [null, null]);

    choose(follower, 'mode', 'multi-leader');
    assert.deepEqual([leader.run.recipe.scenario, follower.run.recipe.scenario], ['intro-acks', 'intro-leaders']);
  });

  it("shows an author's note only with the value that it was written for", async () => {
    const session = await opened('replication', 'scenario="auto"', '<ds-note time="0s">A write is lost.</ds-note>');
    const isShown = () => session.narration.notes.some(({ text }) => text === 'A write is lost.');
    flip(session);
    assert.ok(!isShown());
    flip(session);
    assert.ok(isShown());
  });

  it("keeps its position through Replay, but the source is the author's story", async () => {
    const session = await opened('raft-cluster', 'pre-vote');
    flip(session);
    const ending = await endingOf(session);
    press(session, { action: 'crash', target: 'n2' });
    session.clock.replay('opening');
    assert.deepEqual(await endingOf(session), ending);
    assert.equal((await copyOf(session, true)).settings.get('preVote'), true);
  });

  it('gives way to a value that the page writes later', async () => {
    const session = await opened('hash-ring', 'vnodes="8"');
    flip(session);
    await endingOf(session);
    session.markup.noteWrite('vnodes', true);
    assert.deepEqual([session.run.settings['vnodes'], session.varied], [8, false]);
  });
});
