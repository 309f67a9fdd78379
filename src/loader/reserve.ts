/** The style sheet that reserves space for elements that are not defined yet, to avoid layout shift. */
import { answerStyles } from '../elements/base/input/answer-styles.ts';
import { distantAttribute } from './requests.ts';
import { strips } from './strips.ts';

const notStarted = `:where(:not(:defined),[${distantAttribute}])`;

/** The opening scene has no frame, and on phones its islands are stacked. */
const scene = 'ds-overview[no-controls]:not([shop])';
/** These share one height. See `reservedHeight()`. */
const protocols =
  'ds-abd,ds-causal-broadcast,ds-chain-replication,ds-chandy-lamport,ds-chord,ds-gossip,ds-logical-clocks,ds-paxos,ds-pbft,ds-swim';
/** Values make a script's picture taller. Only an attribute can say so here. */
const stateful = 'ds-script:is([state],[auto-pace])';
const companions = ['ds-timeline', 'ds-chart[for]', 'ds-sequence[for]'];

/**
 * Heights as a function of the width, each up to a width in px. Later ones win, and `no-controls` takes off 50 px.
 *
 * A diagram has the stage, readout line and controls, as the shell lays them out. From 861 px, the readouts overlay the
 * stage, which is 8:5 in the remaining space. A chart has a panel for each unit, which is usually two unless it names a
 * single readout. A sequence diagram usually has three to five lifelines. A script's height depends on its text, so
 * it gets a typical one.
 */
const heights: readonly (readonly [selector: string, height: string, upTo?: number])[] = [
  ['*', '62.5% - 101.5px'],
  [scene, '62.5% - 51.5px'],
  ['*', '62.5% + 93px', 860],
  ['*', '62.5% + 111px', 640],
  [scene, '62.5% + 93px', 640],
  ['*', '100% + 116px - clamp(0px,100% + 310px - 100svh,min(15%,var(--_strip)))', 460],
  [scene, '230% + 50px', 460],
  [protocols, 'max(clamp(585px,76% + 96px,680px),62.5% - 101.5px)'],
  [protocols, '605px - clamp(0px,782px - 100svh,min(130px,var(--_strip)))', 460],
  ['ds-script', '340px'],
  [stateful, '520px'],
  [stateful, '620px', 460],
  ['ds-timeline', '360px'],
  ['ds-chart', '374px'],
  ['ds-chart[name]:not([name*=" "])', '266px'],
  ['ds-chart[vary]', '324px'],
  ['ds-sequence', '335px'],
  ['ds-sequence', '305px', 460],
  ['ds-sequence[direction=down]', '595px'],
];

/** What a chart or sequence diagram adds, in px. The first picture reads it from `--_strip`. */
const added = [
  ['*', 0],
  ...strips.map(([selector, height]) => [`:is(${selector}):not(ds-steps *)`, height]),
  ['ds-script:has(ds-sequence)', 266],
  ['[hide*=strip],[hide*=picture]:not(ds-script)', 0],
];

/** A challenge must not give its answer away while its code loads. */
const answers = `@media screen{:where(ds-challenge${notStarted},[data-ds=challenge])>:where([slot]){display:none}}`;

/** A fence cannot carry styles, so it gets the spacing of a paragraph. */
const fences = ':where(.ds-fence>*){margin-block:1em}';

/**
 * Synced diagrams in a fence share a row from 656 px. Their basis jumps from the whole row to half of it, so that no
 * button fits in beside them.
 */
const pair = '.ds-fence:has(>[sync])';
const pairs =
  `:where(${pair}){display:flex;flex-wrap:wrap;align-items:start;gap:16px;margin-block:1em}` +
  `:where(${pair}>*){margin-block:0;min-inline-size:0}:where(${pair}>:not(button)){flex:1 100%}` +
  `:where(${pair}>:is([sync],[id]):not(p,div,button,[for])){flex-basis:clamp(50% - 8px,(656px - 100%)*999,100%)}`;

/** Rules for elements that are not defined yet. They have no specificity, so the page's own sizes win. */
export function reservedSpace(tags: readonly string[]): string {
  const waiting = `:where(${[...tags, ...companions].join()}):where(:not([hidden]))${notStarted}`;
  const floats = heights.map(([selector, height, upTo]) => {
    const rule = `${waiting}:where(${selector})::before{content:"";float:left;padding-block:var(--_strip) calc(${height})}`;
    return upTo ? `@container (max-width:${upTo}px){${rule}}` : rule;
  });
  const extras = added.map(([selector, height]) => `${waiting}:where(${selector}){--_strip:${height}px}`);
  // On a phone, a script's sequence is folded to its button.
  const folded = `@container (max-width:460px){${waiting}:where(ds-script:has(ds-sequence):not([hide*=strip],[hide*=picture]))::before{--_strip:44px}}`;
  // Gives a shrink-to-fit parent the same preferred width as the diagram will. A float reserves the height, so longer
  // fallback text grows the box instead of being clipped. Print shows only the text.
  return `@media screen{${waiting}{display:flow-root;container-type:inline-size;contain-intrinsic-inline-size:min(640px,100vw - 48px);min-block-size:0}${floats.join('')}${waiting}:where([no-controls])::before{margin-block-end:-50px}${extras.join('')}${folded}}`;
}

/** One sheet, shared by all roots that contain such tags. */
export class Reserve {
  readonly #sheet = new CSSStyleSheet();
  readonly #tags: Set<string>;

  constructor(tags: readonly string[]) {
    this.#tags = new Set(tags);
    this.#write();
  }

  #write(): void {
    this.#sheet.replaceSync(reservedSpace([...this.#tags]) + answers + answerStyles + fences + pairs);
  }

  keepIn({ adoptedStyleSheets }: DocumentOrShadowRoot): void {
    if (!adoptedStyleSheets.includes(this.#sheet)) adoptedStyleSheets.push(this.#sheet);
  }

  /** Stops reserving space for a tag whose code failed to load. */
  giveUp(tag: string): void {
    this.#tags.delete(tag);
    this.#write();
  }

  release(root: DocumentOrShadowRoot): void {
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((other) => other !== this.#sheet);
  }
}
