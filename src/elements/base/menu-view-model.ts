/** What only the ⋯ menu asks of a diagram. */
import type { Moment } from '../../story/concept.ts';
import type { DiagramContext } from './context.ts';
import { isCut } from './cut-arguments.ts';
import type { Session } from './playback/session.ts';
import { wouldAccept } from './playback/would-accept.ts';
import type { MenuView } from './view-model.ts';
import type { RunExport } from './sharing/run-export.ts';

/** Reads the moment that is being rendered, or returns `otherwise` if the run has stopped with an error. */
type Read<State> = <Value>(from: (moment: Moment<State>) => Value, otherwise: Value) => Value;

export function menuView<Config extends object, State>(
  { announcer, language }: DiagramContext,
  session: Session<Config, State>,
  read: Read<State>,
  runExport: RunExport<Config, State>,
): MenuView {
  return {
    get settings() {
      if (session.actions.readonly) return [];

      const all = read((moment) => session.concept.mainSettings?.(moment) ?? [], []).map((setting) => ({
        ...setting,
        spec: session.settings.specs.get(setting.name)!,
        value: setting.value ?? session.inForce(setting.name),
      }));
      // A page's own story or text is about one particular system.
      const { settings, children, isSynced } = session;
      const isAlone = settings.lead === 'story' && !isSynced && children.actions.length + children.notes.length === 0;
      const mayRebuild = settings.mode === 'standalone' || (settings.mode === 'plain' && isAlone);
      return all.filter(({ spec }) => spec.change === 'live' || mayRebuild);
    },

    choose(setting, value) {
      if (session.whatIf.choose(setting, value)) announcer.add(language.text('ui.replayed'));
    },

    startHealthy: () => session.actions.startHealthy(),

    async permalink() {
      await session.pending;
      return runExport.permalink();
    },

    async savedRun() {
      await session.pending;
      return runExport.toText('ds-json');
    },

    get zones() {
      return read(({ state }) => session.concept.forSystem?.zones(state) ?? [], []);
    },

    get isCut() {
      return read(({ state }) => isCut(state), false);
    },

    allows(action, target) {
      const { concept, state, run } = session;
      const spec = concept.actions.find((each) => each.action === action);
      const args = { ...spec?.defaults?.(state), ...spec?.controlArgs?.(state, target) };
      return wouldAccept(concept.model, run.timeline, { action, target, args });
    },
  };
}
