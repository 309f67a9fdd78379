/** For tests: runs a system as a page describes it, and reads what the page would show. */
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { Timeline } from '../../models/kernel/timeline.ts';
import { addStrings, translator } from '../../story/text/strings.ts';
import { concept } from './system.concept.ts';
import type { SystemMoment } from './system.types.ts';
import { onlyNodes } from '../../story/text/names.ts';

export interface Setup {
  readonly flow?: string;
  readonly scenario?: string;
  /** Attributes such as `rate=20 timeout=2s`, by the name of a part or of a link (`api > postgres`). */
  readonly parts?: Readonly<Record<string, string>>;
  readonly actions?: readonly TimedAction[];
}

export const at = (seconds: number, action: string, target?: string, args: TimedAction['args'] = {}): TimedAction => ({
  timeMs: seconds * 1000,
  action,
  args,
  ...(target !== undefined && { target }),
});

export function settingsOf({
  scenario = 'none',
  flow = scenario === 'none' ? 'users > api > postgres' : '',
  parts = {},
}: Setup) {
  const children = Object.entries(parts).map(([name, text]) => {
    const attributes = Object.fromEntries(
      [...text.matchAll(/([\w-]+)=(\S*)/g)].map(([, key = '', value]) => [key, value]),
    );
    const [from, to] = name.split(' > ');
    return to === undefined ? ['node', { name, ...attributes }] : ['link', { from, to, ...attributes }];
  });
  return { flow, scenario, parts: children.length > 0 ? JSON.stringify(children) : '' };
}

/** Throws if one of the actions is rejected. */
export function momentAt(seconds: number, setup: Setup): SystemMoment {
  const settings = settingsOf(setup);
  const timeline = new Timeline({
    model: concept.model,
    config: concept.configure(settings),
    seed: 1,
    commands: [...concept.scenarios.get(settings.scenario)!.actions, ...(setup.actions ?? [])]
      .sort((a, b) => a.timeMs - b.timeMs)
      .map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    refused({ action }, result) {
      throw new Error(`${action}: ${JSON.stringify(result)}`);
    },
  });
  timeline.advance(seconds * 1_000_000);
  addStrings('en', concept.strings);
  const { state, nowUs } = timeline;
  return {
    state,
    nowUs,
    settings,
    commands: timeline.commands,
    tall: false,
    usPerViewingMs: 1000,
    name: onlyNodes(),
    text: translator('en'),
    selected: null,
  };
}
