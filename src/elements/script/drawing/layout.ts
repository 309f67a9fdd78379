/** Divides the stage between the participants and the space above them, for a step's text or question. In px. */
import { rowOf } from '../../../models/script/model.ts';
import { optionsOf } from '../../../models/script/path.ts';
import type { Branch, Row, Script } from '../../../models/script/script.ts';
import { CHART_MARGIN } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { ScriptMoment } from '../script.types.ts';
import { contextOf, nameLines, numbered, optionTexts, whoOf } from '../script.words.ts';
import { arrangementsOf, pad } from './seating.ts';
import type { Arrangement, Guest } from './seating.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface Layout extends Arrangement {
  /** The width for the text, and the height of the tallest text or question. The ground starts under it, at y = 0. */
  readonly measure: number;
  readonly sky: number;
}

/** The measures of the question's panel, which its style sheet shares. `pad` is around a button's label. */
export const panel = { size: 13, prompt: 16, button: 44, gap: 4, pad: 6, most: 240 } as const;

/** The number of columns of buttons that makes a question lowest, and its height. One above `panel.most` scrolls. */
export function questionOf({ state, text }: ScriptMoment, row: Branch, measure: number) {
  const labels = optionTexts(state.script, row, text);
  const grids = labels.slice(0, 4).map((_, at) => {
    const columns = at + 1;
    const width = (measure - at * panel.gap) / columns - 2 * panel.pad;
    const buttons = labels.map((label) => typeset(label, width, panel.size, 600));
    let height = panel.prompt + 2 * pad;
    for (let first = 0; first < buttons.length; first += columns) {
      const heights = buttons.slice(first, first + columns).map((each) => each.height + 2 * panel.pad);
      height += panel.gap + Math.max(panel.button, ...heights);
    }
    return { columns, height: columns > 1 && buttons.some(({ isSplit }) => isSplit) ? Infinity : height };
  });
  return grids.reduce((best, each) => (each.height < best.height ? each : best));
}

/** The text of a step, and the smaller line above it. */
export function captionOf(moment: ScriptMoment, row: Row | undefined, measure: number): readonly [Lines, Lines] {
  const { state, text } = moment;
  const context = row ? contextOf(state.script, row, text).slice(-1) : [];
  const [above, said] =
    !row || row.kind === 'end'
      ? [[text('script.opening')], text('script.opening.rest')]
      : row.kind === 'branch'
        ? [[text('script.choice')], optionTexts(state.script, row, text).join(' / ')]
        : [row.kind === 'note' ? [...context, whoOf(row, moment)] : context, numbered(row)];
  const large = typeset(said, measure, 15, 500);
  return [typeset(above.join(' · '), measure, 12), large.lines.length > 2 ? typeset(said, measure, 13, 500) : large];
}

function skyOf(moment: ScriptMoment, row: Row | undefined, measure: number): number {
  const isChoice = row?.kind === 'branch' && optionsOf(row.block).length > 0;
  if (row?.kind === 'end' || (row?.kind === 'branch' && !isChoice)) return 0;
  const caption = captionOf(moment, row, measure).reduce((sum, { height }) => sum + height, 14);
  return Math.max(caption, isChoice ? Math.min(panel.most, questionOf(moment, row, measure).height) + pad : 0);
}

/** A wide stage shows the layout enlarged. */
const zoomAt = (width: number): number => Math.max(1, Math.min(1.25, width / 720));
const heightOf = ({ height, sky }: Layout): number => height + sky + CHART_MARGIN.top + CHART_MARGIN.bottom;

interface Plan {
  readonly guests: readonly Guest[];
  readonly room: number;
  readonly layouts: readonly Layout[];
}

const cache = new WeakMap<Script, Map<string, Plan>>();
const maxCached = 8;

/** It is the same for every step, so nothing moves as the script plays. */
function planOf(moment: ScriptMoment, stageWidth: number): Plan {
  const { script } = moment.state;
  const guests = script.participants.map(({ box }, participant) => ({
    participant,
    name: nameLines(moment, participant),
    box: script.boxes[box ?? -1],
  }));
  const room = Math.max(200, Math.floor(stageWidth / zoomAt(stageWidth)) - 2 * CHART_MARGIN.side);
  const key = [room, moment.text('script.opening.rest'), ...guests.map(({ name }) => name)].join('|');
  const plans = cache.get(script) ?? cache.set(script, new Map()).get(script)!;
  if (!plans.has(key)) {
    if (plans.size >= maxCached) plans.clear();
    const measure = Math.min(room - 2 * pad, 620);
    const sky = Math.max(...[undefined, ...script.rows].map((row) => skyOf(moment, row, measure)));
    plans.set(key, { guests, room, layouts: arrangementsOf(guests, room).map((each) => ({ ...each, measure, sky })) });
  }
  return plans.get(key)!;
}

/** The size at which every participant has its full size. */
export const sizeOf = (moment: ScriptMoment, width: number): Size => ({
  width,
  height: Math.ceil(heightOf(planOf(moment, width).layouts[0]!) * zoomAt(width)),
});

/** On a low stage the text keeps its size. The bodies shrink, and then only those of the latest message or note stay. */
export function layoutOf(moment: ScriptMoment, { width, height }: Size): Layout {
  const { guests, room, layouts } = planOf(moment, width);
  const fits = (layout: Layout): boolean => heightOf(layout) <= height + 0.5;
  const whole = layouts.find(fits);
  if (whole) return whole;
  const { script, path, step } = moment.state;
  const [latest] = [...path.slice(0, step).reverse(), ...path].flatMap((at) => {
    const row = script.rows[at]!;
    return 'from' in row ? [[row.from, row.to]] : [];
  });
  const { measure, sky } = layouts[0]!;
  const ends = guests.filter(({ participant }) => latest?.includes(participant));
  const close = [sky, skyOf(moment, rowOf(moment.state), measure)].flatMap((each) =>
    arrangementsOf(ends, room).map((arrangement) => ({ ...arrangement, measure, sky: each })),
  );
  return close.find(fits) ?? close.at(-1)!;
}
