/** The gallery's figures, and earlier drafts of them, for tests that edit a running diagram. */
import { builtInFigures, fullName } from '../../src/document/source/figure-source.ts';
import { withLineBreaks } from '../../src/document/source/line-breaks.ts';
import { readPost } from '../../src/editor/post/post.ts';
import { sharedSourceOf } from '../acceptance/figures/shared-source.ts';

export interface Figure {
  readonly name: string;
  readonly tag: string;
  /** Writing out a built-in figure takes time, so a sample does it only for its own. */
  html(): Promise<string>;
}

export const gallery: readonly Figure[] = builtInFigures.map((figure) => ({
  name: fullName(figure),
  tag: figure.tag,
  html: async () => readPost(withLineBreaks(await sharedSourceOf(figure))).html,
}));

const flowchart = `<ds-system>
  <pre>
flowchart LR
  users[Customers] --> lb{{HAProxy}}
  lb --> app1[App 1] & app2[App 2]
  subgraph eu [Europe]
    app1 & app2 --> db[(Orders)]
  end
  </pre>
  <ds-node name="db" workers="5"></ds-node>
</ds-system>`;

const sequence = `<ds-script time="2.6s" paused>
  <pre>
sequenceDiagram
  title Buying a mug
  actor Customer
  Customer->>+Shop: Order a mug
  Shop->>Bank: Charge the card
  alt accepted
    Bank-->>Shop: Receipt
  else declined
    Bank--xShop: Refusal
  end
  Shop-->>-Customer: Result</pre>
  <ds-sequence></ds-sequence>
</ds-script>`;

/** No built-in figure is a flowchart, or a sequence diagram without state. */
export const plainMermaid: readonly Figure[] = [
  { name: 'system/flowchart', tag: 'ds-system', html: async () => flowchart },
  { name: 'script/without-state', tag: 'ds-script', html: async () => sequence },
];

const filler = 'These words take up several more lines than any that the figure has of its own. '.repeat(3);

/** Each makes an earlier draft of a figure, if the figure has such a part. */
const rewrites: readonly ((html: string) => string)[] = [
  (html) => html.replace(/ names="[^",]*/, '$& of Oslo'),
  (html) => html.replace(/ label="[^"]*"/, '').replace(/<ds-[\w-]+/, '$& label="A draft"'),
  (html) =>
    html.replace(/ (?!time|until)[\w-]+="\d+(?=(?:m?s)?")/, (start) => start.replace(/\d+$/, (n) => `${+n + 1}`)),
  (html) => html.replace(/<ds-[\w-]+/, '$& seed="77" hide="labels" speed="quick"'),
  (html) => html.replace(/<ds-note(?:"[^"]*"|[^>])*>/g, `$&${filler}`),
  // A wait for what the missing action causes would search for seconds.
  (html) => html.replace(/<ds-at [^\n]*/, '').replace(/<ds-at [^\n]* when=[^\n]*/g, ''),
  (html) => html.replace(/<ds-slider\s[^]*?<\/ds-slider>/, ''),
  (html) => html.replace(/(?:participant|actor) \w+ as [^\n]*/, '$& of Oslo').replace(/ = \d+/, '$&0'),
  (html) => html.replace(/(?<=<pre>\s*sequenceDiagram[^]*)<\/pre>/, `\nZed->>Zoe: ${filler}</pre>`),
  (html) => html.replace(/(?<=<pre[^>]*>\s*flowchart[^]*)<\/pre>/, '\nzed --> zoe[Archive]</pre>'),
];

/** Differs from the figure in every way that a rewrite offers. */
export const roughDraftOf = (html: string): string => rewrites.reduce((text, rewrite) => rewrite(text), html);

/**
 * Differs from the figure in only one way, since one change may repair what another left.
 *
 * @param turn - Consecutive numbers choose different ways.
 */
export function closeDraftOf(html: string, turn: number): string {
  const drafts = rewrites.map((rewrite) => rewrite(html)).filter((draft) => draft !== html);
  return drafts[turn % drafts.length]!;
}

export const differsOnlyInCaptions = (draft: string, html: string): boolean => draft.replaceAll(filler, '') === html;
