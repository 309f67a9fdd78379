/** What a script says about its steps and participants. */
import { delaysAt } from '../../models/script/holdings.ts';
import { isResumed, rowOf } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';
import { optionsOf, skip, takenIn } from '../../models/script/path.ts';
import { idOf, indexOf } from '../../models/script/script.ts';
import type { Branch, Message, Note, Row, Script } from '../../models/script/script.ts';
import type { EventSpec, Fact, Inspection, Sentence, Table } from '../../story/concept.ts';
import { held } from '../../story/text/measures.ts';
import type { Translate } from '../../story/text/strings.ts';
import { heldValues } from './held-values.ts';
import { hasSwitch } from './script.settings.ts';
import { stepsUpTo } from './script.stops.ts';
import type { ScriptMoment } from './script.types.ts';
import {
  changesAt,
  changesIn,
  changesText,
  heldFields,
  heldReadouts,
  heldText,
  linesOf,
  sayChange,
  sentences,
} from './state-words.ts';

type Words = Pick<ScriptMoment, 'text' | 'name'>;

export const oneLine = (text: string): string => text.replaceAll('\n', ' ');

/** A row's text, after its number if it has one. */
export const numbered = (row: Row): string =>
  row.kind === 'message' && row.number !== undefined ? `${row.number}. ${row.text}`.trim() : row.text;

/** The name to draw: with the author's line breaks, unless `names` has replaced it. */
export function nameLines({ state, name }: ScriptMoment, participant: number): string {
  const written = state.script.participants[participant]!.name;
  const shown = name(idOf(participant));
  return oneLine(written) === shown ? written : shown;
}

export function whoOf(row: Message | Note, { text, name }: Words): string {
  const names = { from: name(idOf(row.from)), to: name(idOf(row.to)) };
  if (row.kind === 'note') return text(row.from === row.to ? 'script.note' : 'script.note.pair', names);
  return text(row.from === row.to ? 'script.message.self' : `script.message${row.isTwoWay ? '.two-way' : ''}`, names);
}

/** Such as `Repeats: every minute`. Empty for a `rect`, which only has a colour. */
export function branchText({ block: { kind }, keyword, text: label }: Branch, text: Translate): string {
  if (kind === 'rect') return '';
  const who = text(keyword === 'else' && !label ? 'script.otherwise' : `script.block.${kind}`);
  return label ? text('script.said', { who, text: oneLine(label) }) : who;
}

/** The blocks around a row, outermost first. */
export const contextOf = ({ rows }: Script, { within }: Row, text: Translate): string[] =>
  within.map((branch) => branchText(rows[branch] as Branch, text)).filter(Boolean);

/** The labels of a choice's buttons. */
export const optionTexts = ({ rows }: Script, { block }: Branch, text: Translate): string[] =>
  optionsOf(block).map((option, at) =>
    option === skip
      ? text('script.skip')
      : oneLine(rows[option]!.text) || text(at === 0 ? 'script.unlabelled' : 'script.otherwise'),
  );

/** The branch of a choice that plays, such as `Case: with a lock`. */
export function takenText({ script, picks }: ScriptState, { block, text: label }: Branch, text: Translate): string {
  const taken = script.rows[takenIn(block, picks)] as Branch | undefined;
  return taken ? branchText(taken, text) : text('script.skipped', { text: oneLine(label) || '–' });
}

export function withFate(said: string, fate: unknown, arrivesLate: unknown, text: Translate): string {
  const tags = [
    ...(arrivesLate && !fate ? [text('script.resumed')] : []),
    ...(fate === 'lost' || fate === 'delayed' ? [text(`script.word.${fate}`)] : []),
  ];
  return [said, ...tags.map((tag) => `(${tag})`)].join(' ').trim();
}

/** The text of a message or note, and what becomes of a message. */
function saidIn(state: ScriptState, at: number, text: Translate): string {
  const row = state.script.rows[at]!;
  const fate = row.kind === 'message' && row.fate;
  return withFate(oneLine(numbered(row)), fate, isResumed(state, state.path.indexOf(at) + 1), text);
}

/** What the current step has changed so far. */
export const changesNow = (moment: ScriptMoment): string => {
  const { step, applied } = moment.state;
  return applied === step ? changesText(changesAt(moment.state, step), moment) : '';
};

export function sentence(moment: ScriptMoment): Sentence {
  const { state, text } = moment;
  const { script, path, step } = state;
  const row = rowOf(state);
  const changes = changesNow(moment);
  if (!row || row.kind === 'end')
    return { strong: text('script.opening'), rest: `${text('script.opening.rest')} ${changes}`.trim() };
  const context = contextOf(script, row, text).at(-1);
  const inContext = (said: string): string => (context ? `${said} (${context})` : said);
  if (row.kind === 'branch') {
    if (hasSwitch(moment.settings)) return { strong: takenText(state, row, text), rest: '' };
    const options = optionTexts(script, row, text).join('; ');
    return { strong: text('script.choice'), rest: inContext(text('script.choice.options', { options })) };
  }
  const strong = text('script.said', { who: whoOf(row, moment), text: '' }).trim();
  const said = saidIn(state, path[step - 1]!, text);
  if (row.kind !== 'note' || said !== '' || !row.values)
    return { strong, rest: changes ? sentences([inContext(said), changes], text) : inContext(said) };
  // A note with only values has its own as its text.
  const all = changesIn(state, path[step - 1]!);
  const own = all.filter(({ owner, peer }) => owner === row.from && peer === row.to);
  const others = all.filter((each) => !own.includes(each));
  const lines = linesOf(own.length > 0 ? own : row.values.map((value) => ({ value })), text);
  return { strong, rest: sentences([inContext(lines), changesText(others, moment)], text) };
}

/** The messages and changes of the earlier steps that play as one with the current step. */
export function saidTogether(moment: ScriptMoment): string {
  const { settings, state, text } = moment;
  const said = stepsUpTo(settings, state, state.step)
    .slice(0, -1)
    .map((step) => sentence({ ...moment, state: { ...state, step, applied: step } }))
    .map(({ strong, rest }) => `${strong} ${rest}`);
  return sentences(said, text);
}

/** All that is held now, and the delayed messages that still wait. */
export function spoken(moment: ScriptMoment): string {
  const { state, text } = moment;
  const values = state.step > 0 && heldText(moment);
  const waiting = delaysAt(state.script, state.path, state.step).waiting.map((at) => {
    const row = state.script.rows[at] as Message;
    return text('script.waiting', { who: whoOf(row, moment), text: oneLine(numbered(row)) });
  });
  return sentences([values ? text('script.held', { values }) : '', ...waiting], text);
}

export const facts = ({ state: { step, path }, text }: ScriptMoment): Fact[] => [
  { label: text('script.step'), value: text('script.step.of', { step, steps: path.length }) },
  { label: text('script.kind'), value: text('script.kind.value') },
];

const playedMessages = ({ script, path, step }: ScriptState): Message[] =>
  path.slice(0, step).flatMap((at) => (script.rows[at]!.kind === 'message' ? script.rows[at] : []) as Message[]);

/** A delayed message is sent once, although it has two steps. */
const sentMessages = (state: ScriptState): Message[] =>
  state.path.slice(0, state.step).flatMap((at, before) => {
    const row = state.script.rows[at]!;
    return row.kind === 'message' && !isResumed(state, before + 1) ? row : [];
  });

/** With state, a message counts once it has arrived. */
const receivedMessages = (state: ScriptState): Message[] =>
  playedMessages(state.script.keepsState ? { ...state, step: state.applied } : state).filter(({ fate }) => !fate);

function branchOf({ script: { rows }, path, step, picks }: ScriptState): string | null {
  const choice = path.slice(0, Math.max(0, step - 1)).filter((row) => rows[row]!.kind === 'branch');
  if (choice.length === 0) return null;
  const taken = rows[takenIn((rows[choice.at(-1)!] as Branch).block, picks)] as Branch | undefined;
  return taken ? oneLine(taken.text) || taken.keyword : 'skip';
}

export const readouts = ({ state }: ScriptMoment) => ({
  /** The current step, from 1. */
  step: state.step,
  /** The steps on the current branch. */
  steps: state.path.length,
  messagesSent: sentMessages(state).length,
  /** The label of the branch taken at the last choice before this step, or else its keyword, or `skip`. */
  branch: branchOf(state),
  ...heldReadouts(state),
});

export const measures = {
  step: 'count',
  steps: 'count',
  messagesSent: 'count',
  branch: 'word',
  '<participant>.<name>': 'text',
  [held]: heldValues,
} as const;

/** A participant takes part in the message that destroys it, and in any that the author wrote after that. */
export function statusOf(state: ScriptState, participant: number): 'absent' | 'destroyed' | 'active' | undefined {
  const { script, path, step } = state;
  const at = path[step - 1] ?? -1;
  const row = rowOf(state);
  const takesPart = row?.kind === 'message' && (row.from === participant || row.to === participant);
  if (!takesPart && at < (script.participants[participant]!.createdBy ?? -1)) return 'absent';
  if (!takesPart && playedMessages(state).some(({ destroys }) => destroys.includes(participant))) return 'destroyed';
  const isActive = script.activations.some(
    (each) => each.participant === participant && each.first <= at && at <= each.last,
  );
  return isActive ? 'active' : undefined;
}

export const summary = ({ state: { script }, text, name }: ScriptMoment): string =>
  text('script.summary', {
    messages: script.rows.filter(({ kind }) => kind === 'message').length,
    names: script.participants.map((_, at) => name(idOf(at))).join(text.comma),
  });

/** Every message and note, on all branches. Those on the current branch have a step. */
export function table(moment: ScriptMoment): Table {
  const { state, text } = moment;
  const { script, path } = state;
  const ifState = (cell: string): string[] => (script.keepsState ? [cell] : []);
  const atStart = changesText(changesAt(state, 0), moment);
  const rows = script.rows.flatMap((row, at) => {
    if (row.kind !== 'message' && (row.kind !== 'note' || row.joins !== undefined)) return [];
    const step = String(path.indexOf(at) + 1 || '–');
    const block = contextOf(script, row, text).join('; ');
    const changes = ifState(changesText(changesIn(state, at), moment));
    return [[step, whoOf(row, moment), saidIn(state, at, text), ...changes, block]];
  });
  return {
    caption: summary(moment),
    columns: [
      text('script.step'),
      text('script.column.who'),
      text('script.column.text'),
      ...ifState(text('script.column.state')),
      text('script.column.block'),
    ],
    rows: atStart ? [['0', '', text('script.at-start'), atStart, ''], ...rows] : rows,
  };
}

/** A message is in the picture during its step, and for as long as it is delayed. */
function inspectMessage(moment: ScriptMoment, step: number): Inspection | null {
  const { state, text } = moment;
  const at = state.path[step - 1] ?? -1;
  const { waiting, resumed } = delaysAt(state.script, state.path, state.step);
  const row = state.script.rows[at];
  const isCurrent = step === state.step || at === resumed;
  if (row?.kind !== 'message' || !(isCurrent || waiting.includes(at))) return null;
  const said = {
    label: text('script.column.text'),
    value: saidIn(state, isCurrent ? state.path[state.step - 1]! : at, text),
  };
  const changes = isCurrent && changesNow(moment);
  const fields = changes ? [said, { label: text('script.column.state'), value: changes }] : [said];
  return { title: whoOf(row, moment), fields, actions: [] };
}

export function inspect(moment: ScriptMoment, kind: string, id: string): Inspection | null {
  const { state, text, name } = moment;
  if (kind === 'message') return inspectMessage(moment, Number(id.replace(/^m/, '')));
  const at = indexOf(id);
  const participant = kind === 'node' && state.script.participants[at];
  if (!participant) return null;
  const count = (messages: Message[], end: 'from' | 'to'): string =>
    String(messages.filter((each) => each[end] === at || (each.isTwoWay && [each.from, each.to].includes(at))).length);
  const fields = [
    ...heldFields(moment, at),
    { label: text('script.field.box'), value: oneLine(state.script.boxes[participant.box ?? -1]?.title ?? '') },
    { label: text('script.field.sent'), value: count(sentMessages(state), 'from') },
    { label: text('script.field.received'), value: count(receivedMessages(state), 'to') },
  ];
  return { title: name(id), fields: fields.filter(({ value }) => value), actions: [] };
}

const sayStep =
  (one: 'script.message.self' | 'script.note', two: 'script.message' | 'script.note.pair'): EventSpec['say'] =>
  ({ node = '', peer = '', data }, text, name) => {
    const who = text(data['twoWay'] ? 'script.message.two-way' : node === peer ? one : two, {
      from: name(node),
      to: name(peer),
    });
    return text('script.said', {
      who,
      text: withFate(oneLine(String(data['text'])), data['fate'], data['resumed'], text),
    });
  };

export const events = new Map<string, EventSpec>([
  ['script.message', { say: sayStep('script.message.self', 'script.message') }],
  ['script.note', { say: sayStep('script.note', 'script.note.pair') }],
  ['script.change', { say: sayChange }],
  [
    'script.choice',
    {
      milestone: true,
      tick: 'pending',
      say: (_, text, __, settings = {}) => text(hasSwitch(settings) ? 'script.switched' : 'script.choice'),
    },
  ],
  [
    'script.choose',
    {
      say: ({ data }, text) =>
        text(data['skipped'] ? 'script.skipped' : 'script.chosen', { text: oneLine(String(data['text'])) || '–' }),
    },
  ],
]);
