/** Random tags, and what a reader or a script does with them before they are saved. A number always gives the same case. */
import { Stream } from '../../src/models/kernel/random.ts';
import { entries } from '../../src/story/catalogue/entries.ts';
import { features } from '../../src/story/catalogue/features.ts';
import { scriptTexts } from '../../src/story/catalogue/script-texts.ts';
import { escapeCode } from '../../src/scene/escape.ts';
import { conceptOf, modelSlugs, protocolSlugs } from '../golden.ts';
import { offersOf } from './play/experiments.ts';
import type { Played } from './play/experiments.ts';
import { documentedTags } from './subjects/documented-tags.ts';

interface Tag {
  readonly slug: string;
  readonly attributes?: string;
  readonly children?: string;
}

/** An action of the reader's or of a script's, a press of the switch, or the menu's healthy system. */
type Deed = 'user' | 'script' | 'switch' | 'healthy';

/** A seek, and perhaps a deed after it. */
interface Move {
  /** How far the seek goes, as a share of the story's length. */
  readonly share: number;
  readonly deed: Deed | undefined;
  /** Where the search for an action starts, as a share of those that the controls offer. */
  readonly choice: number;
}

export interface Case extends Required<Tag> {
  readonly markup: string;
  readonly moves: readonly Move[];
  /** Set if the tag is saved a few frames after it has entered the page, ready or not. A script may crash a node first. */
  readonly early: { readonly frames: number; readonly crashes: boolean } | undefined;
  /** The diagram that is saved has itself opened a saved run. */
  readonly isReopened: boolean;
}

const oneOf = <Item>(random: Stream, items: readonly Item[]): Item => items[random.integer(0, items.length - 1)]!;

/** The elements that take `fault`. */
const mainSlugs = modelSlugs.filter((slug) => !['overview', 'two-phase-commit'].includes(slug));
const notes = ['<ds-note time="0">It begins.</ds-note>', '<ds-note>It is over.</ds-note>'];
const flowchart =
  'flowchart LR\n  %% A private remark\n  users --> api --> redis[(Redis)]\n  api --> postgres[(Postgres)]';

async function usualFault(random: Stream, slug: string): Promise<string> {
  return oneOf(random, (await conceptOf(slug)).usualFaults!);
}

/** A `<ds-at>` with a fault, a few seconds of playback into the story. Raft has no leader to break at first. */
async function timedFault(random: Stream, slug: string): Promise<string> {
  const timeMs = 500 + random.integer(1, 12) * (await conceptOf(slug)).pace;
  return `<ds-at time="${timeMs}ms" do="${(await usualFault(random, slug)).split(' then ')[0]}"></ds-at>`;
}

function figure(random: Stream): Tag {
  const { tag, scenario } = oneOf(
    random,
    entries.filter((each) => each.scenario),
  );
  return { slug: tag.slice(3), attributes: `scenario="${scenario}"` };
}

function script(random: Stream): Tag {
  const text = oneOf(random, [...scriptTexts.values()]).replace(' auto-pace', '\n  %% A private remark');
  return { slug: 'script', attributes: oneOf(random, ['', 'auto-pace']), children: `<pre>${escapeCode(text)}</pre>` };
}

/** An example from the element's reference page, whose attributes choose its story. */
const documented = (random: Stream, slug: string): Tag => ({
  slug,
  attributes: oneOf(random, documentedTags.get(slug) ?? ['']),
});

/** A scenario or a setting that has no card in the gallery. Most of these tags have an end and timed children. */
function feature(random: Stream): Tag {
  const [, slug, attributes, children] = /^<ds-([\w-]+)([^>]*)>(.*)<\//s.exec(oneOf(random, features).markup)!;
  return { slug: slug!, attributes: attributes!.trim(), children: children! };
}

const kinds: readonly ((random: Stream, slug: string) => Tag | Promise<Tag>)[] = [
  (random) => ({ slug: oneOf(random, modelSlugs) }),
  (random, slug) => ({ slug, attributes: `seed="${random.integer(2, 99)}"`, children: oneOf(random, notes) }),
  (random) => ({ slug: oneOf(random, protocolSlugs) }),
  figure,
  (random) => ({ ...figure(random), children: oneOf(random, notes) }),
  async (random, slug) => ({
    slug,
    attributes: `fault="${await usualFault(random, slug)}"`,
    children: oneOf(random, ['', ...notes]),
  }),
  async (random, slug) => ({
    slug,
    // The usual faults of a system name the parts of its built-in story.
    attributes:
      slug === 'system'
        ? ''
        : oneOf(random, [
            '',
            'scenario="none"',
            `scenario="none" until="${500 + 13 * (await conceptOf(slug)).pace}ms"`,
          ]),
    children: (await timedFault(random, slug)) + oneOf(random, ['', ...notes]),
  }),
  async (random, slug) => ({
    slug,
    attributes: `scenario="${oneOf(
      random,
      [...(await conceptOf(slug)).scenarios].flatMap(([name, { isIntroduction }]) => (isIntroduction ? [] : name)),
    )}"`,
    children: oneOf(random, ['', notes[0]!]),
  }),
  documented,
  feature,
  script,
  (random) => ({
    slug: 'system',
    attributes: oneOf(random, ['', 'fault="crash redis"']),
    children: `<pre>${escapeCode(flowchart)}</pre>`,
  }),
];

/** The cases take the kinds of tag in turn. */
export const kindCount = kinds.length;

function randomMoves(random: Stream): Move[] {
  const possible = oneOf<readonly Deed[]>(random, [
    [],
    ['user'],
    ['script'],
    ['script'],
    ['user', 'script'],
    ['switch'],
    ['user', 'script', 'switch', 'healthy'],
  ]);
  const deeds = Array.from({ length: possible.length && random.integer(1, 3) }, () => oneOf(random, possible));
  // Some moves go back, some stay where they are, and some pass the story's end.
  return [...deeds, undefined].map((deed) => ({
    share: oneOf(random, [-0.2, 0, 0.1, 0.5, 0.5, 0.5, 1.3]) * random.next(),
    deed,
    choice: random.next(),
  }));
}

export async function randomCase(number: number): Promise<Case> {
  const random = Stream.named(number, 'saved story');
  const kind = kinds[number % kinds.length]!;
  const { slug, attributes = '', children = '' } = await kind(random, oneOf(random, mainSlugs));
  const isEarly = random.chance(0.2);

  return {
    slug,
    attributes,
    children,
    markup: `<ds-${slug} id="saved" view="2d" paused ${attributes}>${children}</ds-${slug}>`,
    moves: isEarly ? [] : randomMoves(random),
    early: isEarly ? { frames: random.integer(0, 6), crashes: random.chance(0.3) } : undefined,
    isReopened: !isEarly && random.chance(0.2),
  };
}

/** How long the story lasts, or ten seconds of playback if it has no end. */
function lengthOf({ figure, pace }: Played): number {
  const { openMs = 0, endMs = Infinity } = figure.span ?? {};
  return endMs < Infinity ? endMs - openMs : 10 * pace;
}

/** Takes the first action that the system accepts. Half of all searches start with the crashes, which matter most. */
function actOn(session: Played, by: 'user' | 'script', choice: number): void {
  const all = offersOf(session);
  const crashes = all.filter(({ action }) => action === 'crash');
  const offers = choice < 0.5 ? [...crashes, ...all] : all;
  const first = Math.floor(choice < 0.5 ? 2 * choice * crashes.length : (2 * choice - 1) * all.length);
  offers.slice(first).some(({ action, target, args }) => session.actions.act(action, target, args, by).ok);
}

async function moveSwitch({ figure, whatIf }: Played): Promise<void> {
  const control = figure.switch ?? whatIf.switch;
  await control?.choose((control.position + 1) % (control.labels?.length ?? 2));
}

/**
 * Leaves the diagram paused.
 *
 * @param settled - Resolves once the diagram has rehearsed its story and finished seeking.
 */
export async function makeMoves(session: Played, moves: readonly Move[], settled: () => Promise<void>): Promise<void> {
  const lengthMs = lengthOf(session);
  await session.descriptions.loadInspector();
  for (const { share, deed, choice } of moves) {
    await session.clock.seek(Math.max(0, session.nowMs + share * lengthMs));
    await session.concept.growth?.load(session.moment);
    if (deed === 'user' || deed === 'script') actOn(session, deed, choice);
    else if (deed === 'switch') await moveSwitch(session);
    else if (deed === 'healthy' && session.figure.span && !session.concept.scripted) session.actions.startHealthy();
    session.clock.pause('author');
    await settled();
    session.clock.pause('author');
  }
}
