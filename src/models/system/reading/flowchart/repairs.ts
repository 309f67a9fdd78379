/** Common mistakes in flowcharts, each with its repair. They are reported, but the chart is still drawn. */
import { replaceTypographic } from '../../../kernel/typography.ts';
import type { ProblemCode } from '../syntax-problems.ts';

export interface Repair {
  /** Absent for an editor's changes, which the author may be unable to prevent. */
  readonly code?: ProblemCode;
  readonly repair: (text: string) => string;
}

/** What can follow a node: the end of the line, an arrow with or without a name, `&`, `:::` or `@{`. */
const after = String.raw`(?=\s*(?:$|[-=.~<&:@;–—→]|[xo]--|[\w-]+@[-=]))`;
/** Label brackets, two-character ones first. Lookaheads keep single brackets from matching another shape. */
const labels = [
  [String.raw`\[\(`, String.raw`\)\]`],
  [String.raw`\(\(`, String.raw`\)\)`],
  [String.raw`\[\[`, String.raw`\]\]`],
  [String.raw`\(\[`, String.raw`\]\)`],
  [String.raw`\{\{`, String.raw`\}\}`],
  [String.raw`\[(?![[(/\\|])`, String.raw`\]`],
  [String.raw`\[(?=\/)`, String.raw`(?:(?<![/\\])\])`],
  [String.raw`\((?![[(-])`, String.raw`\)`],
  [String.raw`\{(?!\{)`, String.raw`\}`],
].map(([open, close]) => new RegExp(`(${open})([^"\\n]{1,256}?)(${close})${after}`, 'gm'));

const quoted = (open: string, text: string, close: string): string => `${open}"${text}"${close}`;

/** Quotes labels that contain brackets. */
function quoteLabels(text: string): string {
  const inNodes = labels.reduce(
    (all, pattern) =>
      all.replace(pattern, (label, open: string, inner: string, close: string) =>
        // If the label contains an arrow, the real mistake is a missing bracket.
        /[[\](){}|/]/.test(inner) && !/--[->xo]|==[=>xo]|\.-/.test(inner) ? quoted(open, inner, close) : label,
      ),
    text,
  );
  return inNodes
    .replace(/^(\s*subgraph[^\S\n]+)([^"[\n]*[(),{}][^"[\n]*?)[^\S\n]*$/gm, '$1"$2"')
    .replace(/\|([^|"\n]*[[\](){}][^|"\n]*)\|/g, '|"$1"|')
    .replace(/(-\.|==)([^\S\n]+)([^"\n]*?[.=][^"\n]*?)(?=[^\S\n]+(?:\.+-|==+))/g, '$1$2"$3"');
}

/** Text in quotes, brackets or pipes. */
const written = /("[^"\n]*"|\[(?:[^\]\n<>]|<[^<>\n]*>)*\]|\((?:[^)\n<>]|<[^<>\n]*>)*\)|\{[^}\n]*\}|\|[^|\n]*\|)/;

/** Applies a change to everything outside the labels. */
const outside =
  (change: (text: string) => string, kept = written) =>
  (text: string): string =>
    text
      .split(kept)
      .map((piece, at) => (at % 2 === 0 ? change(piece) : piece))
      .join('');

/** The complete arrow for what is left of one. A dash alone was a line, unless it opens a label. */
const whole: Readonly<Record<string, string>> = { '->': '-->', '=>': '==>', '<->': '<-->', '--': '---' };

/** Restores arrows after an editor has turned `--` into a dash or `...` into an ellipsis. */
const straightened = (text: string): string =>
  replaceTypographic(text, (ascii, run, rest) => {
    if (!/[-=]/.test(ascii)) return run;
    const continues = ascii === '--' && /^[xo](?![\p{L}\d])|^[^-–—\n]+[-–—]+(?:>|→|[xo]\s)|^\s+$/u.test(rest);
    return continues ? ascii : (whole[ascii] ?? ascii);
  });

const narrow = (sign: string): string => '[]>'['【】》'.indexOf(sign)] ?? sign.normalize('NFKC');

/** Any label: also one with `>` in it, in the shape `>…]`, inside an arrow, or of a subgraph. */
const anyLabel =
  /("[^"\n]*"|^subgraph [^[［【]+$|(?:\[|(?<=[\p{L}\d])>)[^\]\n]*\]|\([^)\n]*\)|\{[^}\n]*\}|\|[^|\n]*\||(?<=(?<![-=.－])(?:[-=－]{2}|-\.))[^-=.－>＞》|｜\n][^\n]*?(?=[-=－]{2}|\.-))/u;

/** Replaces the punctuation of Chinese and Japanese keyboards. */
const narrowed = (signs: RegExp) => outside((text) => text.replace(signs, narrow), anyLabel);
const wideTitle: Repair = { code: 'brackets', repair: (text) => text.replace(/^(subgraph +)([^"[［【]+)$/, '$1"$2"') };
/** In `用户（手机）` the brackets may be part of the name, so to read them as a shape is a guess. */
const wideBrackets: Repair = { code: 'full-width', repair: narrowed(/[（）［］｛｝｜【】]/g) };
const wideSigns: Repair = { repair: narrowed(/(?![（）［］｛｝｜])[！-～》]/g) };

/** Arrows of other notations, such as sequence diagrams. */
const lengthened = (text: string): string => text.replace(/(^|[^-=.<])[^\S\n]*(?:-{1,2}>>|->|=>)[^\S\n]*/gm, '$1 --> ');

/** The closing bracket for each opening one. */
const closing: Readonly<Record<string, string>> = {
  '[(': ')]',
  '([': '])',
  '((': '))',
  '{{': '}}',
  '[[': ']]',
  '[': ']',
  '(': ')',
  '{': '}',
};

/** Adds or corrects the closing bracket of a label. */
const closed = (text: string): string =>
  text
    .replace(
      /(\[[([]|\([([]|\{\{|[[({])([^"\n[\](){}]+?|"[^"\n]*")[\])}]*(?=\s*(?:--|==|-\.|&\s|$))/gm,
      (_, open: string, label: string) => `${open}${label}${closing[open]!}`,
    )
    .replace(/\|([^|"\n]+)[^\S\n]+([^\s|]+)[^\S\n]*$/gm, '|$1| $2');

/** Escapes quotes inside a label as `#quot;`. */
const innerQuotes = (text: string): string =>
  text.replace(/([[({])([^[\](){}\n]*"[^[\](){}\n]*)(?=[\])}])/g, (label, open: string, inner: string) => {
    const text = inner.replace(/^"|"$/g, '');
    return text.includes('"') ? `${open}"${text.replace(/"/g, '#quot;')}"` : label;
  });

/** An arrow with its label, or `&`. */
const between =
  /([^\S\n]*(?:[xo<]?(?:--+|==+|-\.+)[^\S\n]+[^-=.|\n]+[^\S\n]+(?:--+|==+|\.+-)[-=>xo]?|[xo<]?(?:--+|==+|-\.+-)[-=>xo]?(?:\|[^|\n]*\|)?)[^\S\n]*|[^\S\n]+&[^\S\n]+|\n)/;

const word = /^(?:subgraph|style|linkStyle|classDef|class|click|direction|end)\b/;
const spaced = /^[^\s"[\](){}|<>]+(?:[^\S\n]+[^\s"[\](){}|<>]+)+$/;

/** Turns a name with spaces next to an arrow into an id and a label. */
function joined(text: string): string {
  if (!/--|==|-\./.test(text)) return text;
  const pieces = text.split(between).map((piece, at) => {
    const name = piece.trim();
    return at % 2 === 0 && spaced.test(name) && !word.test(name)
      ? `${name.replace(/[^\p{L}\d]+/gu, '_')}["${name}"]`
      : piece;
  });
  return pieces.join('');
}

/** Repairs are tried in order, each on the output of the previous ones. */
const repairs: readonly Repair[] = [
  { code: 'comment', repair: (text) => text.replace(/(?:^|[^\S\n]+)%%.*$|^[^\S\n]*(?:\/\/|#[^\S\n]).*$/gm, '') },
  { repair: (text) => text.replace(/[“„]([^“”„\n]*)[“”]/g, '"$1"') },
  { repair: outside(straightened) },
  { code: 'curly', repair: (text) => text.replace(/[“”„«»]/g, '"') },
  { code: 'arrow', repair: outside(lengthened) },
  {
    code: 'quote',
    repair: (text) =>
      text
        .replace(/([[({])"([^"\n\])}]*)([\])}])/g, '$1"$2"$3')
        .replace(/([[({])([^"\n[\](){}]+)"([\])}])/g, '$1"$2"$3'),
  },
  { code: 'nested-quote', repair: innerQuotes },
  { code: 'brackets', repair: quoteLabels },
  { code: 'unclosed', repair: closed },
  {
    code: 'colon',
    repair: (text) => text.replace(/(-->|---|-\.->|==>)\s*([^\s:|]+)\s*:\s*([^\n"|:][^\n"|]*)$/gm, '$1|"$3"| $2'),
  },
  // `flow` syntax, and left-pointing arrows.
  {
    code: 'arrow',
    repair: outside((text) =>
      text
        .replace(/[^\S\n]<-+>[^\S\n]/g, ' <--> ')
        .replace(/^([^\n<>]+?)[^\S\n]+<-+[^\S\n]+([^\n<>]+)$/gm, '$2 --> $1')
        .replace(/[^\S\n]>[^\S\n]/g, ' --> '),
    ),
  },
  { code: 'comma', repair: outside((text) => text.replace(/(?<=[\p{L}\d])[^\S\n]*,[^\S\n]*(?=[\p{L}\d])/gu, ' & ')) },
  {
    code: 'case',
    repair: (text) =>
      text.replace(/^([^\S\n]*)(subgraph|end|style|class|click|direction)\b/gim, (all) => all.toLowerCase()),
  },
  { code: 'space-in-name', repair: joined },
  // A trailing arrow, probably because the author is still typing.
  { code: 'missing', repair: (text) => text.replace(/[^\S\n]*(?:-{2,}|={2,}|-\.+-?|:::?)>?\s*$/, '') },
];

/** Each series starts from the line as written. Full-width signs are more often text than syntax, so they change last. */
export const repairsFor = (line: string): readonly (readonly Repair[])[] =>
  /[！-～》【】]/.test(line)
    ? [[wideSigns], repairs, [...repairs.slice(0, 2), wideTitle, wideBrackets, wideSigns, ...repairs.slice(2)]]
    : [repairs];
