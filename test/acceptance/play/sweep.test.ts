/** Tries every kind of action that each element offers, during its story or at the end of it. */
import { parseSeed } from '../../../src/models/kernel/fnv.ts';
import type { Action, ModelEvent } from '../../../src/models/kernel/model.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, modelSlugs, slugs } from '../../golden.ts';
import { isDeep } from '../../options.ts';
import { pairs } from '../../sample.ts';
import { openedTag } from '../subjects/tags.ts';
import type { Cases } from '../subjects/tags.ts';
import { offersOf, opened, play, press } from './experiments.ts';
import type { Played } from './experiments.ts';

/** A number from 0 to 1 that is always the same for these words. */
const seeded = (...words: unknown[]): number => (parseSeed(JSON.stringify(words)) % 1000) / 1000;

const faultsAmong = (events: readonly ModelEvent[]): string[] =>
  events.filter(({ type }) => type.startsWith('fault.')).map(({ type, timeUs }) => `${type} at ${timeUs / 1000} ms`);

/** When the story plays, and the faults and repairs that it makes if it is left alone. */
function plotOf(session: Played) {
  const { run, figure, scenario } = session;
  const times = [...run.actions.map(({ timeMs }) => timeMs), Number(run.settings['healAt']), scenario!.stillMs];
  const lastMs = Math.max(...times.filter(Number.isFinite));
  const { openMs, endMs } = figure.span ?? { openMs: scenario!.openMs ?? 0, endMs: Math.max(0, lastMs - 0.001) };
  return { openMs, endMs, lastMs, faults: faultsAmong(run.advance(lastMs, () => false).events) };
}

function returnTo(session: Played, timeMs: number): void {
  session.run.restart();
  session.run.seek(timeMs);
}

/** What a sighted reader sees at once, and then during five seconds of playback. */
function* framesOf(session: Played) {
  for (let halves = 0; halves <= 10; halves += 1) {
    const { concept, moment, run, nowMs, descriptions } = session;
    const notices = run.events(nowMs, nowMs + 0.001).map((event) => descriptions.describe(event));
    yield {
      picture: JSON.stringify(pictureOf(concept, moment), (key, value) => (key === 'spoken' ? '' : value)),
      words: JSON.stringify([concept.subtitle(moment), concept.facts(moment), concept.sentence(moment), notices]),
    };
    play(session, 0.5);
  }
}

/** A picture moves by itself, so it is compared with that of a reader who ends the story but changes nothing. */
function idleFrames(session: Played, timeMs: number, hasRequests: boolean) {
  returnTo(session, timeMs);
  const { run, settings } = session;
  const isPlain = (name: string) => typeof run.settings[name] === 'number' && !/(?:At|Rate)$/.test(name);
  const [name] = [...settings.specs].find(([each, { change }]) => change === 'live' && isPlain(each)) ?? [];
  // The parts of a system have settings, but the system has none.
  const nothing = name
    ? { action: 'set', args: { name, value: run.settings[name]! } }
    : { action: 'slow', target: session.concept.nodes(session.state).at(-1)!, args: { factor: 1 } };

  assert.ok((hasRequests ? press(session, nothing) : run.act(nothing, 'user')).ok);
  return [...framesOf(session)];
}

/** A limit or a policy, such as the number of retries, matters only once something fails. Until then, the text shows it. */
function isSeen({ action }: Action, idle: ReturnType<typeof idleFrames>, session: Played): boolean {
  // In a subject, another rule may decide first, as a cookie does before the balancer's algorithm.
  const isSubject = session.concept.subjects?.some(({ scenario }) => scenario === session.run.recipe.scenario);
  const isPolicy = action === 'set' || action === 'capacity' || (isSubject && action.startsWith('set-'));
  let at = 0;
  for (const { picture, words } of framesOf(session)) {
    const without = idle[at++]!;
    if (picture !== without.picture || (isPolicy && words !== without.words)) return true;
  }
  return false;
}

/** The ways in which the story still interferes after a reader's action. */
function interference(session: Played, plot: ReturnType<typeof plotOf>, actedMs: number): string[] {
  const { run, concept, narration } = session;
  const isRequest = ({ action }: Action) => concept.protocol?.commands.has(action) || action === 'request';
  const actions = run.actions.filter((each) => each.by === 'scenario' && each.timeMs > actedMs && !isRequest(each));
  const { caption } = narration;

  run.seek(actedMs);
  const faults = faultsAmong(run.advance(Math.max(actedMs, plot.lastMs), () => false).events);
  return [
    ...faults.filter((fault) => plot.faults.includes(fault)).map((fault) => `the story makes a ${fault}`),
    ...actions.map(({ action }) => `the story goes on with "${action}"`),
    ...(caption ? [`the story still says "${caption.text}"`] : []),
  ];
}

/** The line under the picture has room for four readouts. */
const readoutsOf = ({ concept, moment }: Played): string[] =>
  concept
    .facts(moment)
    .slice(0, 4)
    .map(({ label }) => label);

/** A store without a single primary is another system, which has no lag behind a primary to show. */
const replacesSystem = ({ args }: Action): boolean => ['leaderless', 'multi-leader'].includes(String(args?.['value']));

function lostReadouts(session: Played, learned: readonly string[], action: Action): string[] {
  if (replacesSystem(action)) return [];

  const shown = readoutsOf(session);
  return learned.filter((label) => !shown.includes(label)).map((label) => `the readout "${label}" is gone`);
}

/** One target stands for all of an action's targets. */
const kindOf = (offer: Action): string => JSON.stringify(isDeep ? offer : [offer.action, offer.args]);

/** The offers that fall to one of several turns, if the kinds of action are spread over them. */
function shareOf<Turn>(offers: readonly Action[], turn: Turn, turns: readonly Turn[], name: string): Action[] {
  const spread = pairs(turns, [...new Set(offers.map(kindOf))], name);
  return offers.filter((offer) => spread.some(([each, kind]) => each === turn && kind === kindOf(offer)));
}

function sweep(session: Played, plot: ReturnType<typeof plotOf>, timeMs: number, choose: (all: Action[]) => Action[]) {
  returnTo(session, timeMs);
  // The usual readouts of other stories follow the state of the system.
  const learned = session.concept.subjects && session.run.recipe.scenario !== 'default' ? readoutsOf(session) : [];
  const offers = choose(offersOf(session)).sort((a, b) => seeded(a, timeMs) - seeded(b, timeMs));
  const idle = idleFrames(session, timeMs, true);
  // The reader's request takes the place of one that free play would send.
  const automatic = session.run.actions.filter(({ by, action }) => by === 'script' && action !== 'set');
  const silent = automatic.length > 0 ? idleFrames(session, timeMs, false) : idle;
  const tried = new Set<string>();

  const problems = offers.flatMap((offer) => {
    const kind = kindOf(offer);
    if (tried.has(kind)) return [];
    returnTo(session, timeMs);
    // The diagram tells the reader why it rejects an action, and the story goes on.
    if (!press(session, offer).ok) return [];
    tried.add(kind);

    const actedMs = session.nowMs;
    const isAutomatic = automatic.some(({ action }) => action === offer.action);
    // `isSeen` plays on, so the readouts are checked both at once and five seconds later.
    const found = new Set([
      ...lostReadouts(session, learned, offer),
      ...(isSeen(offer, isAutomatic ? silent : idle, session) ? [] : ['the picture does not change']),
      ...lostReadouts(session, learned, offer),
      ...interference(session, plot, actedMs),
      ...(session.halted ? ['the run stops'] : []),
    ]);
    return [...found].map((problem) => `After ${JSON.stringify(offer)} at ${timeMs} ms, ${problem}.`);
  });

  assert.ok(tried.size > 0, 'No action was accepted.');
  return { problems, tried };
}

/** The attributes of a tag that chooses this subject. */
async function tagAbout(slug: string, scenario: string): Promise<string> {
  const cases: Cases = (await import(`../subjects/cases/${slug}.ts`)).cases;
  for (const attributes of cases.pairs.flat())
    if ((await openedTag(slug, attributes)).recipe.scenario === scenario) return attributes;
  return assert.fail(`No pair of cases chooses ${scenario}.`);
}

const concepts = await Promise.all(modelSlugs.map(conceptOf));

describe("a reader's action", () => {
  useIdleObservers();

  // A script has branches to choose from, but no system to break.
  for (const slug of slugs.filter((each) => each !== 'script'))
    for (const attributes of ['', 'scenario="default"'])
      it(`ends the story of <ds-${`${slug} ${attributes}`.trim()}> and changes its picture`, async () => {
        const session = await opened(slug, attributes);
        const plot = plotOf(session);
        const duringMs = Math.round(plot.openMs + 0.6 * seeded(slug, attributes) * (plot.endMs - plot.openMs));

        returnTo(session, plot.endMs);
        const lasting = new Set(offersOf(session).map(kindOf));
        const during = sweep(session, plot, duringMs, (all) => {
          const share = shareOf(all, 'during', ['during', 'end'], slug + attributes);
          return all.filter((offer) => share.includes(offer) || !lasting.has(kindOf(offer)));
        });
        // One kind of action is tried at both times, because the story may reject all that are left.
        const [, ...done] = during.tried;
        const atEnd = sweep(session, plot, plot.endMs, (all) =>
          all.filter((offer) => isDeep || !done.includes(kindOf(offer))),
        );
        const problems = [...during.problems, ...atEnd.problems];
        assert.ok(problems.length === 0, problems.join('\n'));
      });

  for (const { slug, actions, subjects = [] } of concepts) {
    const scenarios = [...new Set(subjects.map((subject) => subject.scenario))];
    const hasButton = (offer: Action): boolean => actions.some(({ action, verb }) => verb && action === offer.action);

    for (const scenario of scenarios)
      it(`changes the picture of <ds-${slug}> after ${scenario}, and keeps its readouts`, async () => {
        const attributes = await tagAbout(slug, scenario);
        const session = await opened(slug, attributes);
        const plot = plotOf(session);

        // A subject has buttons of its own, but shares its menu and its inspector with the others.
        const { problems } = sweep(session, plot, plot.endMs, (all) => [
          ...all.filter(hasButton),
          ...shareOf(
            all.filter((offer) => !hasButton(offer)),
            scenario,
            scenarios,
            slug,
          ),
        ]);
        assert.ok(problems.length === 0, [attributes, ...problems].join('\n'));
      });
  }
});
