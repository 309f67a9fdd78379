/** The lane of logs: a page for each line, or the lines written out. */
import type { Column } from '../../../models/observability/views.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { at, fine, layers, leaning, rect, times } from '../../../scene/bodies/parts.ts';
import { block } from '../../../scene/shapes.ts';
import type { PictureBuilder, Role } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { shortId } from '../short-id.ts';
import { gap, inColumn, itemOf, placedIn, tile } from './columns.ts';
import type { Placed } from './columns.ts';
import { heights, INDENT } from './layout.ts';
import type { LaneView, Part, Strip } from './layout.ts';
import { rowName } from './row-name.ts';

type Line = Column['logs'][number];

/** A sheet of text, with a heading in the colour of its severity. */
export const page = defineBody('page', () =>
  leaning(
    at(0, 0.33, 0, [
      rect('tone', 0.5, 0.66, 0.05),
      at(
        0,
        -0.07,
        0.025,
        layers(rect('paper', 0.42, 0.44), [
          times(2, (i) => at(0, 0.13 - 0.26 * i, 0, rect('dark', 0.3, 0.045))),
          fine(at(-0.04, 0, 0, rect('dark', 0.22, 0.045))),
        ]),
      ),
    ]),
  ),
);

export const roleOfLog: Readonly<Record<string, Role>> = { ERROR: 'fail', WARN: 'warn', INFO: 'log' };

/** Where a column's log lines stand: as many as fit above its span, most severe first. */
export function pagesOf({ column, at: left, width }: Placed, isTraced: boolean): readonly number[] {
  const count = Math.min(column.logs.length, Math.max(1, Math.floor((width + gap) / tile)));
  const slots = Array.from({ length: count }, (_, slot) => left + (width - count * tile) / 2 + (slot + 0.5) * tile);
  // Put the log line where the thread starts in the middle.
  if (isTraced) slots.unshift(...slots.splice(Math.floor(count / 2), 1));
  return slots;
}

/** The most severe line of the followed request, if it carries the id of the trace. */
export const causeIn = (followed: Column | null): Line | undefined =>
  followed?.logs[0]?.traceId ? followed.logs[0] : undefined;

const drawPages: Part = ({ state }, layout, followed, picture) => {
  for (const placed of placedIn(state, layout)) {
    const { request, logs } = placed.column;
    const leadsToTrace = request === followed?.request && causeIn(followed) !== undefined;
    pagesOf(placed, leadsToTrace).forEach((offset, index) => {
      const isTraced = leadsToTrace && index === 0;
      picture.prop({
        ...itemOf(layout, 'logs', placed, isTraced),
        id: `logs/${request}-${index}`,
        x: layout.lanes.logs.x + offset,
        role: roleOfLog[logs[index]!.severity]!,
        body: page,
        size: isTraced ? 0.76 : 0.62,
      });
    });
  }
};

/** The text of the largest page. */
const drawCause: Part = (
  moment,
  { lanes: { logs }, headingOf, line: height, isLong, word, note, namesTrace },
  followed,
  picture,
) => {
  const line = causeIn(followed);
  if (!line || !shows(moment, 'culprit')) return;
  const { x, z } = headingOf('logs');
  const text = `${moment.name(line.service)} · ${line.body}`;
  // A long line cannot wait for the pages to start.
  const start = namesTrace || text.length > 38 ? x + 3.6 * height : logs.x + word;
  picture.label({
    ...inColumn,
    id: 'logs/line',
    at: isLong ? { x: start, y: 0, z } : { x, y: 0, z: logs.z + note },
    text,
    badge: namesTrace ? `${line.severity} ${shortId(line.traceId!)}` : line.severity,
    role: roleOfLog[line.severity]!,
    small: true,
  });
};

export const logPages: LaneView = {
  lane: 'logs',
  room: ({ isLong, line }) => (isLong ? { above: heights.logs + 1.5 * line, below: 0 } : {}),
  drawColumns: drawPages,
  drawFinding: drawCause,
};

/** As many characters as fit in a row on a phone. */
const rowLength = 52;

export const fitted = (text: string): string => (text.length > rowLength ? `${text.slice(0, rowLength - 1)}…` : text);

/** Stands for the id of a line that has none. A search cannot find such a line, so it is not highlighted. */
const unknownId = '????';

interface Listing {
  readonly board: Strip;
  readonly rows: number;
  readonly lines: readonly Line[];
  /** The root cause's line, which `hide` can leave out. */
  readonly cause: Line | undefined;
  readonly nameLength?: number;
  readonly idOf?: (line: Line) => string | null;
}

export function drawRows(moment: ObservingMoment, listing: Listing, picture: PictureBuilder): void {
  if (!shows(moment, 'lines')) return;
  const { board, rows, lines, cause, idOf } = listing;
  const pitch = board.depth / rows;
  lines.forEach((line, row) => {
    if (line === cause && !shows(moment, 'culprit')) return;
    const z = board.z - board.depth / 2 + (row + 0.5) * pitch;
    const text = [idOf?.(line), rowName(moment, line.service, listing.nameLength), line.body]
      .filter(Boolean)
      .join(' · ');
    const role = roleOfLog[line.severity]!;
    const isNotable = line.severity !== 'INFO' && idOf?.(line) !== unknownId;
    // Coloured text alone would be fainter than the lines around it.
    const band = {
      id: `logs/band-${row}`,
      tone: `${role}-body`,
      opacity: 0.5,
      edge: role,
    };
    const points = block({ x: board.x + board.width / 2, z }, board.width - INDENT, Math.min(pitch, 1));
    if (isNotable) picture.paint({ form: 'area', ...band, points });
    picture.label({
      ...inColumn,
      id: `logs/row-${row}`,
      at: { x: board.x + INDENT, y: 0, z },
      text: fitted(text),
      strong: isNotable,
      small: moment.tall,
    });
  });
}

/** The root cause's line, and as many of the latest `lines` as fit, in the order in which they were stored. */
function latestOf(moment: ObservingMoment, followed: Column | null, lines: readonly Line[], rows: number) {
  const cause = includes(moment, 'culprit') ? causeIn(followed) : undefined;
  const latest = lines.slice(-rows);
  return { cause, rows, lines: !cause || latest.includes(cause) ? latest : [cause, ...latest.slice(1 - rows)] };
}

/** The lines that the collector stored last, newest at the bottom. */
export const logLines = (rows: number): LaneView => ({
  lane: 'logs',
  room: ({ line }) => ({ above: heights.traces, below: (rows + 0.5) * line }),
  drawFinding(moment, { boardOf }, followed, picture) {
    const latest = latestOf(moment, followed, moment.state.stores.logs, rows);
    drawRows(moment, { ...latest, board: boardOf('logs', rows) }, picture);
  },
});

/** A search of the logs for the id of the followed trace. Until there is one, it lists the latest lines. */
export const logSearch: LaneView = {
  lane: 'logs',
  widest: 9.4,
  room: ({ line }) => ({ above: heights.traces, below: 5.5 * line }),
  drawFinding(moment, { boardOf }, followed, picture) {
    const { logs } = moment.state.stores;
    const found = followed?.trace && includes(moment, 'culprit') ? causeIn(followed) : undefined;
    const latest = latestOf(moment, followed, found ? logs.filter((line) => line.traceId === found.traceId) : logs, 5);
    const rows = found ? Math.max(latest.lines.length, 3) : 5;
    const idOf = ({ traceId }: Line) => (followed?.trace ? (traceId ? shortId(traceId) : unknownId) : null);
    drawRows(moment, { ...latest, board: boardOf('logs', 5), rows, idOf }, picture);
  },
};

const rollRows = 5;

/** The latest lines of one service, on a till roll: those of the selected service, or else of the last. */
export const logRoll: LaneView = {
  lane: 'logs',
  room: ({ line }) => ({ above: heights.traces, below: (rollRows + 0.8) * line }),
  drawFinding(moment, { boardOf, lanes: { logs } }, _, picture) {
    const { state, selected } = moment;
    if (!shows(moment, 'lines')) return;
    const id = state.services.has(selected ?? '') ? selected : `s${state.services.size}`;
    const whole = boardOf('logs', rollRows);
    const board = { ...whole, x: whole.x + 0.3, width: whole.width - 0.6 };
    const back = logs.z + logs.depth / 2;
    const front = board.z + board.depth / 2 + 0.1;
    const teeth = times(41, (i) => ({ x: board.x + (board.width * i) / 40, z: front + 0.14 * (i % 2) }));
    const points = [{ x: board.x + board.width, z: back }, { x: board.x, z: back }, ...teeth];
    picture.paint({ form: 'area', id: 'logs/roll', tone: 'pill', edge: 'link', points });
    const lines = state.stores.logs.filter(({ service }) => service === id).slice(-rollRows);
    drawRows(moment, { board, rows: rollRows, lines, cause: undefined }, picture);
  },
};
