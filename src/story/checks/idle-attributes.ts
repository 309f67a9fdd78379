/** Finds the common attributes that are valid, but change nothing in this diagram. Readers lose nothing by them. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { isSame } from '../../scene/is-same.ts';
import type { Moment, SettingValues } from '../concept.ts';
import { isFigure, playedSpan } from '../figure/span.ts';
import { hasAutoPace } from '../settings/resolved-settings.ts';
import type { FigureMarkup } from '../figure/span.ts';
import { momentOf } from '../moment.ts';
import type { StepView } from '../moment.ts';
import { cargoKinds, choicesIn } from '../picture/bodies.ts';
import { choosePicture } from '../picture/choose-picture.ts';
import { pictureOf } from '../picture/picture-of.ts';
import { runWhenIdle } from '../run/slices.ts';
import { startRun, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { meantBy } from '../text/node-names.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';

interface Markup extends FigureMarkup {
  readonly steps: readonly StepView[];
  readonly endMs: number;
}

/** Two values of a setting. It has an effect if they ever give different pictures. */
type Probe = readonly [SettingValues, SettingValues];

/** The story is divided into this many stretches. */
const stretches = 40;
/** Messages are brief, so this many of the first events of each stretch are inspected too. */
const eventsEach = 3;

/** The probes that never made a difference. Empty as soon as `isSettled` holds for them, or if the check is cancelled. */
async function withoutEffect<Config extends object, State>(
  story: Story<Config, State>,
  markup: Markup,
  probes: readonly Probe[],
  isSettled: (open: readonly Probe[]) => boolean,
  goesOn: () => boolean,
): Promise<readonly Probe[]> {
  const { concept } = story;
  const run = startRun(story);
  const figureEndMs = playedSpan(markup)?.endMs ?? Infinity;
  const stretchMs = (figureEndMs < Infinity ? figureEndMs : storyLength(story)) / stretches;
  const draw = (moment: Moment<State>, values: SettingValues) =>
    pictureOf(concept, { ...moment, settings: { ...moment.settings, ...values } });
  let open = probes;
  for (let at = 0; at <= stretches; at += 1)
    for (
      let n = 0, ms = at * stretchMs;
      n <= eventsEach && ms < (at + 1) * stretchMs;
      n += 1, ms = run.nextDueMs + 0.001
    ) {
      if (isSettled(open) || !(await runWhenIdle(run, ms, goesOn))) return [];
      const moment = momentOf(story, run, markup);
      await concept.growth?.load(moment);
      open = open.filter(([one, other]) => isSame(draw(moment, one), draw(moment, other)));
    }
  return open;
}

async function idleLooks<Config extends object, State>(
  story: Story<Config, State>,
  markup: Markup,
  goesOn: () => boolean,
) {
  const { concept } = story;
  // Neither a figure's own lists nor a protocol's settings of the same name count.
  const written = markup.settings.written;
  const own = (name: string) => (name in concept.settings ? '' : written.get(name));
  const chosen = choosePicture(concept, momentOf(story, startRun(story), markup));
  const kinds = new Map(
    cargoKinds.map((kind): [string, Probe] => [kind, [{ cargo: `${kind}=key` }, { cargo: `${kind}=card` }]]),
  );
  // The source of a figure has items for other pictures too, which the author did not ask for.
  const scenario = markup.settings.get('scenario');
  const isCopied = (attribute: string, item: string): boolean =>
    [...concept.scenarios].some(
      ([name, { figure }]) =>
        [name, 'none'].includes(String(scenario)) && String(figure?.settings[attribute]).split(',').includes(item),
    );
  const entries = (attribute: string, probesOf: (key: string) => Probe[]) =>
    choicesIn(own(attribute)).flatMap(([key, body]) =>
      body && !isCopied(attribute, `${key}=${body}`)
        ? { attribute, entry: excerpt(key ? `${key}=${body}` : body), probes: probesOf(key) }
        : [],
    );
  const allAs = (key: string, body: string) => ({ bodies: key ? `${key}=${body}` : Array(64).fill(body).join() });
  const asked = [
    ...entries('cargo', (key) =>
      (key ? [meantBy(key)] : ['response', 'item']).flatMap((kind) => (kinds.has(kind) ? [kinds.get(kind)!] : [])),
    ),
    ...entries('bodies', (key) => [[allAs(key, 'gate'), allAs(key, 'tower')]]),
  ];
  if (own('follow') === true && !concept.pictures[chosen.name]!.follows)
    asked.push({ attribute: 'follow', entry: '', probes: [[{ follow: true }, { follow: false }]] });
  const idleAmong = (open: readonly Probe[]) =>
    asked.filter(({ probes }) => probes.length > 0 && probes.every((each) => open.includes(each)));
  const all = new Set([...asked.flatMap(({ probes }) => probes), ...(own('cargo') ? kinds.values() : [])]);
  const open = await withoutEffect(story, markup, [...all], (rest) => idleAmong(rest).length === 0, goesOn);
  const drawn = cargoKinds.filter((kind) => !open.includes(kinds.get(kind)!));
  return idleAmong(open).map(({ attribute, entry }) =>
    checkMessage(attribute === 'cargo' && drawn.length > 0 ? 'markup.idle-cargo' : 'markup.idle-look', {
      written: entry ? `${attribute}="${entry}"` : attribute,
      picture: chosen.name,
      kinds: drawn.join(', '),
    }),
  );
}

export async function idleAttributes<Config extends object, State>(
  story: Story<Config, State>,
  markup: Markup,
  goesOn: () => boolean = () => true,
): Promise<Phrase[]> {
  const { settings, steps, endMs } = markup;
  const hasEnd = endMs < Infinity || (playedSpan(markup)?.endMs ?? Infinity) < Infinity;
  return [
    ...(settings.get('loop') === true && !hasEnd && !settings.get('sync') ? [checkMessage('markup.idle-loop')] : []),
    ...(hasAutoPace({ ...markup, settings: settings.written }) && !isFigure(markup)
      ? [checkMessage('markup.idle-pace')]
      : []),
    // Reading steps have pictures, sliders and turns of their own, which one run does not cover.
    ...(steps.length === 0 ? await idleLooks(story, markup, goesOn) : []),
  ];
}
