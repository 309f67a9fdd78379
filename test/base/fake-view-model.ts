/**
 * A view model with fixed data, for viewing and testing the shell. It records calls in `asked`, and its time
 * advances only when a test moves it.
 */
import type { ActionArguments, ActionResult, ModelEvent } from '../../src/models/kernel/model.ts';
import type { Branch } from '../../src/models/kernel/timeline.contract.ts';
import type { Cell } from '../../src/story/panel-content.ts';
import type { ActionSpec } from '../../src/story/action-spec.ts';
import type { Card, Fact, Inspection, Sentence, Table } from '../../src/story/concept.ts';
import type { ViewModel, Tick, Turn } from '../../src/elements/base/view-model.ts';
import { formatTime } from '../../src/story/text/format.ts';
import { addStrings, translator } from '../../src/story/text/strings.ts';
import type { Caption } from '../../src/story/markup/timed-children.ts';
import type { StringId } from '../../src/languages/words.ts';

addStrings('en', {
  'fake.verb.crash': 'Crash leader',
  'fake.verb.heal': 'Heal',
  'fake.verb.add': 'Add server',
  'fake.write': 'Write',
  'fake.write.example': 'x=1',
});

type Selection = ViewModel['selection'];

/** Parses one cell per digit, which is its term. Cells are solid unless the digit is prefixed with H (hollow). */
function cells(log: string, total: number): Cell[] {
  const entries = [...log.matchAll(/(H?)(\d)/g)].map(([, hollow, digit]): Cell => ({
    state: hollow ? 'hollow' : 'solid',
    text: digit ?? '',
    tint: Number(digit),
  }));
  return [
    ...entries,
    ...Array.from({ length: total - entries.length }, (): Cell => ({ state: 'free', text: '', tint: 0 })),
  ];
}

const RAFT_CARDS: readonly Card[] = [
  {
    kind: 'facts',
    facts: [
      { label: 'Leader', value: 'S1', role: 'leader' },
      { label: 'Term', value: '4' },
    ],
  },
  { kind: 'facts', facts: [{ label: 'Commit index', value: '6', note: 'of 7 · needs 3 of 5' }] },
  {
    kind: 'lanes',
    title: 'Log (number = term)',
    rows: [
      ['S1', '334444H4'],
      ['S2', '3344'],
      ['S3', '334'],
      ['S4', '33444H4'],
      ['S5', '334444H4'],
    ].map(([label = '', log = '']) => ({ id: label.toLowerCase(), label, cells: cells(log, 7), dim: label === 'S3' })),
  },
];
const RING_CARDS: readonly Card[] = [
  {
    kind: 'bars',
    title: 'Share of the ring',
    note: 'ideal 25%',
    rows: [
      { label: 'A', role: 'owner-1', share: 0.61, mark: 0.6, value: '25.8%' },
      { label: 'B', role: 'owner-2', share: 0.5, mark: 0.6, value: '21.1%' },
      { label: 'C', role: 'owner-3', share: 0.55, mark: 0.6, value: '23.2%' },
      { label: 'D', role: 'owner-4', share: 0.71, mark: 0.6, value: '29.8%' },
    ],
  },
  {
    kind: 'facts',
    facts: [
      { label: 'Imbalance', value: '±13%' },
      { label: 'Keys', value: '1,024' },
    ],
  },
  {
    kind: 'text',
    title: 'Last lookup',
    strong: 'user:123 → Server A',
    role: 'owner-1',
    rest: 'hash 0.739 → next token clockwise at 0.822',
  },
];

export class FakeViewModel implements ViewModel {
  lesson: ViewModel['lesson'] = {
    shows: () => true,
    readouts: null,
    hidesSentence: false,
    hasReadouts: false,
    outcome: '',
    hasHint: false,
  };
  readonly text = translator('en');
  readonly language = 'en';
  readonly nodeIds: readonly string[] = ['n1', 'n2', 'n3', 'n4', 'n5'];
  sides: readonly string[] = this.nodeIds;
  proposals = (): readonly string[] => [];
  readonly asked: string[] = [];
  heading = 'Raft cluster';
  subtitle = '5 servers · partition, one crash';
  scheme: 'light' | 'dark' = 'dark';
  rightToLeft = false;
  printing = false;
  width = 0;
  edition = 0;
  compact = false;
  unboxed = false;
  allowsCards = true;
  figureCaption = '';
  noControls = false;
  busy = false;
  isAwaited = false;
  flatBecause: string | null = null;
  offeredView: ViewModel['offeredView'] = null;
  badge: string | null = null;
  status = '';
  statusLook: ViewModel['statusLook'] = '';
  currentTime = 320;
  progress: ViewModel['progress'] = null;
  get destination(): number {
    return this.progress?.toMs ?? this.currentTime;
  }
  cancelSeek(): void {
    this.#change('stay', () => {
      this.progress = null;
    });
  }
  scrubberEnd = 560;
  story = {
    scrubberStart: 0,
    isFigure: false,
    isAtEnding: false,
    isOffStory: false,
    stepsByCaption: false,
    captionsSoFar: [] as string[],
    switch: null,
    isRetellable: false,
    hasExperiment: false,
  };
  timeText(ms: number, spanMs?: number): string {
    return formatTime(ms, this.language, spanMs);
  }
  countsSteps = false;
  hasTimeAxis = false;
  playing = true;
  speed = 1;
  lagging = false;
  readonlyMode = false;
  stillCamera = false;
  turned: Turn | null = null;
  branch = 'b0';
  branches: readonly Branch[] = [{ id: 'b0', parent: null, forkedAtUs: 0, endUs: 560_000, label: '' }];
  ticks: readonly Tick[] = [
    { timeMs: 66, role: 'candidate' },
    { timeMs: 82, role: 'leader' },
    { timeMs: 245, role: 'fail' },
    { timeMs: 284, role: 'idle' },
  ];
  facts: readonly Fact[] = [
    { label: 'Leader', value: 'S1', role: 'leader' },
    { label: 'Term', value: '4' },
    { label: 'Commit', value: '6 / 7' },
  ];
  cards: readonly Card[] = RAFT_CARDS;
  sentence: Sentence = { strong: 'Entry 7 is on S1 and S5.', rest: 'It needs one more replica to commit.' };
  table: Table = {
    caption: 'Servers',
    columns: ['Server', 'Role', 'Term', 'Entries'],
    rows: [
      ['S1', 'Leader', '4', '7'],
      ['S2', 'Candidate', '6', '4'],
      ['S3', 'Crashed', '4', '3'],
    ],
  };
  caption: Caption | null = null;
  narrated = false;
  keepsLegend = false;
  rules: readonly string[] = [];
  legend: ViewModel['legend'] = [
    { role: 'leader', label: 'Leader' },
    { role: 'follower', label: 'Follower' },
    { role: 'candidate', label: 'Candidate / vote' },
    { role: 'leader', shape: 'cube', label: 'AppendEntries' },
    { role: 'crashed', label: 'Crashed' },
  ];
  actions: readonly ActionSpec[] = [
    {
      action: 'crash',
      label: 'action.crash',
      needs: 'node',
      verb: { label: 'fake.verb.crash' as StringId, target: 'leader', icon: 'bolt' },
    },
    { action: 'heal', label: 'action.heal', needs: 'nothing', verb: { label: 'fake.verb.heal' as StringId } },
    { action: 'recover', label: 'action.recover', needs: 'node' },
    { action: 'freeze', label: 'action.freeze', needs: 'node' },
    { action: 'timeout', label: 'action.timeout', needs: 'node' },
    { action: 'cut', label: 'ui.cut', needs: 'groups' },
    {
      action: 'write',
      label: 'fake.write' as StringId,
      needs: 'text',
      input: { argument: 'command', example: 'fake.write.example' as StringId },
    },
  ];
  menu: ViewModel['menu'] = {
    settings: [],
    zones: [],
    isCut: false,
    allows: () => true,
    choose: () => undefined,
    startHealthy: () => undefined,
    permalink: async () => this.link!,
    savedRun: async () => '{}',
  };
  chosen = '';
  isChosen({ verb }: ActionSpec): boolean {
    return verb?.label === this.chosen;
  }
  subjectOf(): string {
    return '';
  }
  recentEvents: readonly ModelEvent[] = [];
  selection: Selection = null;
  problems: readonly string[] = [];
  update: () => void = () => undefined;

  get inspection(): Inspection | null {
    return this.selection && this.inspect('node', this.selection.id);
  }
  inspect(_kind: 'node', id: string): Inspection {
    return {
      title: `${this.nameOf(id)} · Leader`,
      actions: ['crash', 'recover', 'freeze'],
      fields: [
        { label: 'Term', value: '4' },
        { label: 'Voted for', value: 'S1' },
        { label: 'Log', value: '7 entries' },
        { label: 'Committed', value: '6' },
      ],
    };
  }

  get headerLegend(): ViewModel['headerLegend'] {
    const offered = this.legend.filter(({ labelled }) => !labelled);
    return { offered, listed: offered };
  }

  loadInspector(): Promise<void> {
    return Promise.resolve();
  }
  summary(): string {
    return 'S1 leads term 4; six of seven entries are committed.';
  }
  showsPanel(): boolean {
    return true;
  }
  nameOf(id: string): string {
    return id.replace('n', 'S');
  }
  describe(event: ModelEvent): string {
    return event.type;
  }
  chooseView(view: string): void {
    this.asked.push(`view ${view}`);
  }
  turn(by: Turn | null): void {
    this.turned = by;
  }
  pick: ViewModel['pick'] = () => null;
  places: ViewModel['places'] = [];
  readonly things: { readonly [kind: string]: readonly string[] } = {};
  link: string | null = 'https://a.test/#ds-x=1';
  drawn(kind: 'link' | 'message' | 'entry'): readonly string[] {
    return this.things[kind] ?? [];
  }
  spotOf(): { readonly x: number; readonly y: number } | null {
    return this.selection && this.selection.kind !== 'node' ? { x: 100, y: 120 } : null;
  }
  toHtml(): Promise<string> {
    return Promise.resolve('<ds-fake></ds-fake>');
  }
  get hasPermalink(): boolean {
    return this.link !== null;
  }
  /** The error from lazy-loading the panels: null on success, or undefined while pending. */
  lacks: unknown = undefined;
  missing(error: unknown): void {
    this.lacks = error;
  }
  answer(message: string, isShown = true): void {
    this.asked.push(`${isShown ? 'say' : 'say aside'} ${message}`);
  }
  requestUpdate(): void {
    this.update();
  }
  play(): void {
    this.#change('play', () => {
      this.playing = true;
    });
  }
  pause(): void {
    this.#change('pause', () => {
      this.playing = false;
    });
  }
  reset(): void {
    this.#change('reset', () => {
      this.currentTime = 0;
    });
  }
  setSpeed(speed: number): void {
    this.#change(`speed ${speed}`, () => {
      this.speed = speed;
    });
  }
  seek(ms: number, branch?: string): void {
    this.#change(`seek ${Math.round(ms)}${branch ? ` ${branch}` : ''}`, () => {
      this.currentTime = ms;
    });
  }
  step(n = 1): number {
    this.#change(`step ${n}`, () => {
      this.playing = false;
    });
    return this.currentTime;
  }
  act(action: string, target?: string, args?: ActionArguments): ActionResult {
    this.#change(
      ['act', action, target, args && JSON.stringify(args)].filter((part) => part !== undefined).join(' '),
      () => undefined,
    );
    return { ok: true };
  }
  select(kind: 'node' | 'link' | 'message' | 'entry', id: string): void {
    this.#change(`select ${kind} ${id}`, () => {
      this.selection = { kind, id };
    });
  }
  deselect(): void {
    this.#change('deselect', () => {
      this.selection = null;
    });
  }

  #change(asked: string, change: () => void): void {
    this.asked.push(asked);
    change();
    this.update();
  }
}

/** Replaces the Raft content with hash ring content. */
export function withRingWords(view: FakeViewModel): FakeViewModel {
  view.heading = 'Consistent hashing';
  view.subtitle = '4 servers · 8 virtual nodes each';
  view.legend = [
    { role: 'owner-1', label: 'Server A' },
    { role: 'owner-2', label: 'Server B' },
    { role: 'owner-3', label: 'Server C' },
    { role: 'owner-4', label: 'Server D' },
    { role: 'key', shape: 'key', label: 'Key' },
  ];
  view.cards = RING_CARDS;
  view.facts = [
    { label: 'A', value: '26%', role: 'owner-1' },
    { label: 'B', value: '21%', role: 'owner-2' },
    { label: 'C', value: '23%', role: 'owner-3' },
    { label: 'D', value: '30%', role: 'owner-4' },
  ];
  view.sentence = { strong: 'user:123 goes to Server A.', rest: 'It is the next token clockwise.' };
  view.actions = [
    {
      action: 'add',
      label: 'action.add',
      needs: 'nothing',
      verb: { label: 'fake.verb.add' as StringId, icon: 'plus' },
    },
  ];
  view.currentTime = 7_400;
  view.scrubberEnd = 20_000;
  view.ticks = [
    { timeMs: 4_400, role: 'owner-1' },
    { timeMs: 12_200, role: 'owner-4' },
  ];
  return view;
}
