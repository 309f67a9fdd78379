/** A Mermaid sequence diagram as a concept, so that it plays in the element that protocols and simulations use. */
import { withoutComments } from '../../models/kernel/comments.ts';
import { lineOfFlag } from '../../models/kernel/marker.ts';
import { sequenceComments } from '../../models/script/comments.ts';
import { endOf, scriptModel, stepMs } from '../../models/script/model.ts';
import type { ScriptConfig, ScriptState } from '../../models/script/model.ts';
import { idOf, indexOf, isHarmless } from '../../models/script/script.ts';
import { detourOf, hasOption, stretchTo } from '../../models/script/steps.ts';
import type { Concept } from '../../story/concept.ts';
import { strings } from '../../languages/en/script.ts';
import type { GivenValues } from '../../story/scripted.ts';
import { children } from './children.ts';
import { loadLayout, sizeOf } from './drawing/layout.ts';
import { needsSeats } from './drawing/needs-seats.ts';
import { marks, whole } from './pictures/whole.ts';
import { pacesOf } from './script.pace.ts';
import type { Worded } from './script.problems.ts';
import { own, scriptOf, sourceOf } from './script.settings.ts';
import { restsOf, stepTo, stopAfter } from './script.stops.ts';
import { switchOf } from './script.switch.ts';
import {
  events,
  facts,
  inspect,
  measures,
  oneLine,
  readouts,
  sentence,
  spoken,
  summary,
  table,
} from './script.words.ts';

/** The problems that leave every step as the author meant it, or else all the others. Null for none. */
function problemsIn(settings: GivenValues, areHarmless: boolean) {
  const problems: Worded[] = scriptOf(settings).problems.filter((problem) => isHarmless(problem) === areHarmless);
  // Only a fence or a Mermaid file copies the attributes of its `%% ds` line to the tag.
  const line = areHarmless && settings['autoPace'] !== true && lineOfFlag(sourceOf(settings), 'auto-pace');
  if (line) problems.push({ line, code: 'pace-in-text', values: {} });
  return problems.length > 0 ? import('./script.problems.ts').then(({ phraseOf }) => problems.map(phraseOf)) : null;
}

const isEmpty = (settings: GivenValues): boolean => scriptOf(settings).rows.length === 0;
const bare = (source: string): string => withoutComments(source, sequenceComments);

/** Without state, a still shows the first message on its way. There are no readouts for the cards to show. */
const scenario = { actions: [], stillMs: 1.6 * stepMs, settings: { panels: 'none' } };

export const concept: Concept<ScriptConfig, ScriptState> = {
  slug: 'script',
  // Two seconds a step leave time to read its text.
  pace: stepMs / 2,
  model: scriptModel,
  settings: own,
  children,
  uncommented: { source: bare },
  // The hash of a run covers this text, and must be the same for a saved run, which has no comments. A text that is
  // rejected stays as it is, because it might be short enough without them.
  configure: (settings) => ({ source: isEmpty(settings) ? sourceOf(settings) : bare(sourceOf(settings)) }),
  scenarios: new Map(['default', 'none'].map((name) => [name, scenario])),
  scripted: {
    configureWithComments: (settings) => ({ source: sourceOf(settings) }),
    endMs: (settings, actions) => endOf(sourceOf(settings), actions),
    stretchTo: (settings, ...rest) => stretchTo(sourceOf(settings), ...rest),
    detourOf: (settings, ...rest) => detourOf(sourceOf(settings), ...rest),
    accepts: (settings, { action, target = '' }) => action === 'choose' && hasOption(sourceOf(settings), target),
    hasState: (settings) => scriptOf(settings).keepsState === true,
    stepTo,
    stopAfter,
    restsOf,
    pacesOf,
    switchOf,
    keyOf(settings, id) {
      const { keepsState, participants } = scriptOf(settings);
      // A number is the position of a branch.
      return keepsState && /^\d*\D.*/.exec(participants[indexOf(id)]?.key ?? '')?.[0];
    },
    isEmpty,
    ignored: (settings) => problemsIn(settings, true),
    position: (ms, text, isOnScale) =>
      text(isOnScale ? '{step}' : 'script.position', { step: Math.floor(ms / stepMs) }),
    loadSheet: () => import('./script.sequence.ts'),
    showsOrder: (settings) => !needsSeats(scriptOf(settings)),
    summary,
  },
  validate: (settings) => problemsIn(settings, false),
  pictures: { whole },
  marks,
  growth: { load: loadLayout, size: sizeOf, firstPose: () => undefined, viewport: () => undefined },
  titles(settings) {
    const { title, accessibleName, description } = scriptOf(settings);
    return { heading: title, name: accessibleName, description };
  },
  // An image of what participants hold could be taken for a simulation's.
  subtitle: ({ state: { script }, text }) =>
    script.keepsState ? text('script.kind') : text('script.subtitle', { participants: script.participants.length }),
  nodes: ({ script }) => script.participants.map((_, at) => idOf(at)),
  defaultName: (id, _, state) => oneLine(state?.script.participants[indexOf(id)]?.name ?? id),
  // The question's own buttons offer it, so the transport bar never does.
  actions: [{ action: 'choose', appears: 'bar', verb: { label: 'script.choice', when: () => false } }],
  events,
  legend: ({ state, text }) =>
    state.script.activations.length > 0 ? [{ role: 'ok', shape: 'torus', label: text('script.active') }] : [],
  facts,
  cards: (moment) => [{ kind: 'facts', facts: facts(moment) }],
  sentence,
  spoken,
  table,
  inspect,
  readouts,
  measures,
  strings,
};
