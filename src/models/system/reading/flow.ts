/**
 * The grammar of `flow` and `calls`. `a > b` is a call, `;` starts a new line, `b, c` is sequential, `b + c` is
 * parallel, and `b 90% | c 10%` is a choice. `|` binds tightest, then `+`, `,` and `>`. Names with special characters
 * must be quoted.
 */
import type { Callee, Calls, Choice, NodeDescription, Together } from '../configuration/description.ts';
import { pooled } from '../configuration/routing.ts';
import { flowComments } from './comments.ts';
import { isPool } from './kinds.ts';
import { keyOf, longestName } from './names.ts';
import type { MessageValues, ProblemCode, SyntaxProblem } from './syntax-problems.ts';

export interface FlowRead {
  /** In order of first appearance. */
  readonly nodes: readonly NodeDescription[];
  readonly problems: readonly SyntaxProblem[];
}

/** Limits on the text length and the number of names, well above what can be drawn. */
const longest = 8192;
const mostNames = 256;
const mostReported = 64;

/** Pads a replacement to the length of the original, so that positions are preserved. */
const filler = '\u2060';
const entities: Readonly<Record<string, string>> = { gt: '>', lt: '<', amp: '&', quot: '"', nbsp: ' ' };

/** Decodes an HTML entity that an editor double-escaped. */
function decoded(all: string, name: string): string {
  const code = Number(name.replace(/^#x/i, '0x').replace(/^#/, ''));
  const character = code > 0 && code < 0x1_0000 ? String.fromCharCode(code) : entities[name.toLowerCase()];
  return character === undefined ? all : character.padEnd(all.length, filler);
}

/** Undoes substitutions by phones, blog editors and East Asian keyboards, preserving character positions. */
const normalizeInput = (text: string): string =>
  text
    .replace(/&(?:amp;){0,3}(#?\w{1,8});/g, decoded)
    .replace(/<\/?(?:br|p)\b[^<>]{0,99}>/gi, (tag) => '\n'.padEnd(tag.length, filler))
    .replace(flowComments, (comment) => ' '.repeat(comment.length))
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/、/g, ',')
    .replace(/[→⇒⟶➔➜]/g, '>')
    .replace(/[←⇐⟵]/g, '<')
    .replace(/(\d),(\d{1,9}\s?%)/g, '$1.$2')
    // A line that starts with an operator continues the previous one.
    .replace(/\n\s*/g, (blank, at: number, all: string) =>
      /[-–—=<>,+|]/.test(all.charAt(at + blank.length)) ? ' '.repeat(blank.length) : blank,
    );

/** A name and the operator that follows it. The end of the text counts as a line end. */
interface Piece {
  readonly quoted?: string | undefined;
  readonly text: string;
  readonly from: number;
  readonly sign: string;
  readonly to: number;
}

/** Quoted names. A single quote is an apostrophe unless it closes before an operator or a share. */
const quotes = /\s*(?:["“”„«]([^"“”„«»]*)["“”»]|['‘‚]([^'’]*)['’](?=\s*(?:[-–—=<>;,+|\d]|$)))/y;
/** Operators and line ends, including trailing whitespace and the rest of an arrow. */
const signs = />[>\s]*|<[-–—=]*>?|[;,+|\n]\s*|$/g;
/** The shaft of an arrow, before its head. */
const shaft = /[-–—=.]{1,64}$/;

function* piecesOf(text: string): Generator<Piece> {
  let sign = ';';
  for (let from = 0, to = 0; from < text.length; from = to) {
    quotes.lastIndex = from;
    const [, double, single] = quotes.exec(text) ?? [];
    const start = Math.max(from, quotes.lastIndex);
    signs.lastIndex = start;
    const found = signs.exec(text)!;
    to = found.index + Math.max(1, found[0].length);
    sign = /[<>;,+|]/.exec(found[0].endsWith('>') ? '>' : found[0])?.[0] ?? ';';
    const name = text.slice(start, found.index);
    yield { quoted: double ?? single, text: sign === '>' ? name.replace(shaft, '') : name, from, sign, to };
  }
  // A trailing operator gets an empty operand.
  if (sign !== ';') yield { text: '', from: text.length, sign: ';', to: text.length };
}

/** Collapses whitespace and removes invisible characters. */
const tidy = (text: string): string =>
  text
    .replace(/[\u00ad\u200b-\u200f\u2060\ufeff]+/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** Strips brackets and attributes from other notations: `[api]`, `(api`, `api workers=4`, `api {workers: 4}`. */
const unwrapped = (name: string): string =>
  name
    .replace(/ ?(?:\{|(?<= )[\w-]+ ?=).*$/, '')
    .replace(/^[[(]+([^[\]()]*)[\])]*$|^([^[\]()]+)[\])]+$/, '$1$2')
    .trim();

/** `b 90%`, `b: 90 %`, `90% b` and `b 0.9`. */
const shareLast = /[ :=(@-]{0,3}(?:(\d{1,9}(?:\.\d{1,9})?) ?%|(?: |^)(0?\.\d{1,9}))\)?$/;
const shareFirst = /^(\d{1,9}(?:\.\d{1,9})?) ?%/;

/** `api x3` and `api × 3`. */
const replicaCount = /^(.*\S)(?: x| ?× ?)(\d\d?)$/i;

interface Named {
  readonly name: string;
  readonly share?: number;
}

function namedIn({ quoted, text }: Piece): Named {
  // Allow a trailing full stop.
  const rest = tidy(text).replace(/(?<=[\p{L}\d)])\.$/u, '');
  const [all = '', percent, part] = shareLast.exec(rest) ?? shareFirst.exec(rest) ?? [];
  const name = tidy(`${quoted ?? ''} ${rest.replace(all, '')}`);
  return { name, ...(all && { share: part ? Number(part) : Number(percent) / 100 }) };
}

/**
 * Normalizes a choice's shares to sum to 1, splitting the remainder among those not given. `off` is their sum, if it is
 * wrong.
 */
function normalizeShares(choice: readonly Named[]): { readonly choice: Choice; readonly off?: number } {
  const given = choice.reduce((sum, { share = 0 }) => sum + share, 0);
  const open = choice.filter(({ share }) => share === undefined).length;
  const rest = open ? Math.max(0, 1 - given) / open : 0;
  const total = open && given < 1 ? 1 : given;
  const callees = choice.map(({ name, share = rest }): Callee => ({
    to: name,
    share: total === 0 ? 1 / choice.length : share / total,
  }));
  // Allow for thirds written as 33%.
  const right = open ? given < 1 : Math.abs(given - 1) < 0.0101;
  return { choice: callees, ...(!right && { off: given }) };
}

interface Written {
  readonly name: string;
  readonly calls: Together[];
  readonly attributes: Record<string, string>;
  /** The same calls, serialized for deduplication. */
  readonly said: Set<string>;
}

/** Consumes pieces one at a time, and closes the groups that each operator ends. */
class Reader {
  readonly nodes = new Map<string, Written>();
  readonly problems: SyntaxProblem[] = [];
  readonly #text: string;
  readonly #owner: readonly string[];
  #callers: readonly string[];
  #group: Together[] = [];
  #together: Choice[] = [];
  #choice: Named[] = [];
  #choiceFrom = 0;
  /** The choices without percentages, which are pools behind a balancer. */
  readonly #even = new Set<Choice>();
  #back = false;
  #lineFrom = 0;

  constructor(text: string, owner: string | undefined) {
    this.#text = text;
    this.#owner = owner === undefined ? [] : [this.#nameOf(owner)];
    this.#callers = this.#owner;
  }

  #addProblem(code: ProblemCode, from: number, to: number, values?: MessageValues): void {
    if (this.problems.length === mostReported) return;
    const before = this.#text.slice(0, from).split('\n');
    const piece = tidy(this.#text.slice(from, to));
    this.problems.push({
      code,
      line: before.length,
      column: before.at(-1)!.length + 1,
      piece,
      ...(values && { values }),
    });
  }

  /** Returns the spelling with which a name first appeared. */
  #nameOf(name: string): string {
    const key = keyOf(name);
    const known = this.nodes.get(key);
    if (known) return known.name;
    if (this.nodes.size < mostNames) this.nodes.set(key, { name, calls: [], attributes: {}, said: new Set() });
    return name;
  }

  read(piece: Piece): void {
    const { from, to, sign } = piece;
    let named = namedIn(piece);
    const unclosed = /^["“”„«»]/.exec(named.name);
    if (unclosed && piece.quoted === undefined) {
      this.#addProblem('quote', from, to);
      named = { ...named, name: tidy(named.name.slice(1)) };
    }
    const bare = piece.quoted === undefined ? unwrapped(named.name) : named.name;
    if (bare !== named.name) {
      this.#addProblem('special-characters', from, to);
      named = { ...named, name: bare };
    } else if (piece.quoted === undefined && / & /.test(bare)) this.#addProblem('ampersand', from, to);
    const [, counted, replicas] = (piece.quoted === undefined && replicaCount.exec(bare)) || [];
    if (counted) named = { ...named, name: counted };
    const letters = [...named.name.slice(0, 2 * longestName + 1)];
    if (letters.length > longestName) {
      this.#addProblem('length', from, to);
      named = { ...named, name: letters.slice(0, longestName).join('').trim() };
    }
    const isBlankLine = sign === ';' && !this.#group.length && !this.#together.length && !this.#choice.length;
    if (this.#choice.length === 0) this.#choiceFrom = from;
    if (named.name) this.#choice.push({ ...named, name: this.#nameOf(named.name) });
    else if (!isBlankLine || this.#callers !== this.#owner) this.#addProblem('missing', this.#lineFrom, to);
    if (replicas) this.#count(named.name, replicas, piece);
    if (sign !== '|') this.#closeChoice(to);
    if (sign !== '|' && sign !== '+') this.#closeTogether();
    if (sign === '>' || sign === '<' || sign === ';') this.#closeGroup(sign);
    if (sign === ';') this.#lineFrom = to;
  }

  #count(name: string, replicas: string, { from, to }: Piece): void {
    const node = this.nodes.get(keyOf(name));
    if (node && (node.attributes['replicas'] ??= replicas) !== replicas) this.#addProblem('replica-count', from, to);
  }

  #closeChoice(to: number): void {
    if (this.#choice.length === 0) return;
    const { choice, off } = normalizeShares(this.#choice);
    // A share makes no sense on a caller or on a sole callee.
    const isFirst = this.#callers.length === 0;
    if ((isFirst || choice.length === 1) && this.#choice.some(({ share = 1 }) => share !== 1))
      this.#addProblem('share', this.#choiceFrom, to);
    else if (off !== undefined && choice.length > 1)
      this.#addProblem('shares', this.#choiceFrom, to, { sum: Math.round(off * 10_000) / 100 });
    if (choice.length > 1 && this.#choice.every(({ share }) => share === undefined)) this.#even.add(choice);
    this.#together.push(choice);
    this.#choice = [];
  }

  #closeTogether(): void {
    if (this.#together.length) this.#group.push(this.#together);
    this.#together = [];
  }

  /** Every name on one side of an arrow calls every name on the other. */
  #closeGroup(sign: string): void {
    const group = this.#group;
    const names = [...new Set(group.flat(2).map(({ to }) => to))];
    if (names.length) {
      if (!this.#back) this.#call(this.#callers, group);
      else
        this.#call(
          names,
          this.#callers.map((to) => [[{ to, share: 1 }]]),
        );
      this.#callers = names;
    }
    this.#group = [];
    this.#back = sign === '<';
    if (sign === ';') this.#callers = this.#owner;
  }

  #choiceOf(caller: string, choice: Choice): Choice {
    const names = choice.map(({ to }) => to);
    return this.#even.has(choice) && isPool(caller, names) ? pooled(names) : choice;
  }

  /** Adds the calls to each caller, skipping duplicates. */
  #call(callers: readonly string[], group: Calls): void {
    const texts = group.map((each) => JSON.stringify(each));
    for (const caller of callers) {
      const node = this.nodes.get(keyOf(caller));
      const added = group.filter((_, at) => !node?.said.has(texts[at]!));
      node?.calls.push(...added.map((together) => together.map((choice) => this.#choiceOf(caller, choice))));
      for (const text of texts) node?.said.add(text);
    }
  }
}

/** Parses `flow`, or the `calls` of the node `owner`. Never throws. */
export function readFlow(written: string, owner?: string): FlowRead {
  const text = normalizeInput(written.slice(0, longest));
  const reader = new Reader(text, owner);
  for (const piece of piecesOf(text)) reader.read(piece);
  const problems = [...reader.problems];
  if (written.length > longest) problems.push({ code: 'length', line: 1, column: longest + 1, piece: '' });
  // A lone name is valid, but one such as `users api postgres` or `users: api` is probably missing its arrows.
  const [first] = reader.nodes.values();
  if (owner === undefined && !/[<>]/.test(text) && first && /[\s:]/.test(first.name))
    problems.push({ code: 'single-part', line: 1, column: 1, piece: first.name });
  if (reader.nodes.size === 0) problems.push({ code: 'empty', line: 1, column: 1, piece: '' });
  const nodes = [...reader.nodes.values()].map(({ name, calls, attributes }) => ({
    name,
    calls,
    zones: [],
    attributes,
  }));
  return { nodes, problems };
}
