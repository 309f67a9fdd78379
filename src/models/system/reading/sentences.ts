/** Messages for syntax errors: the location, the problem and the fix. Lazy-loaded when there is an error. */
import { nearest } from '../../kernel/nearest.ts';
import type { SourcedSyntaxProblem } from './read.ts';
import type { ProblemCode, SyntaxProblem } from './syntax-problems.ts';

/** A message template with values for its placeholders, which can be nested messages. */
export interface Sentence {
  readonly id: string;
  readonly template: string;
  readonly values: Readonly<Record<string, string | number | Sentence>>;
}

/** The message id of each is `system.syntax.<code>`. */
export const syntaxMessages = {
  empty: 'No parts were found. Describe the calls, such as readers > api > postgres.',
  missing: 'A name is missing next to an operator.',
  quote: 'A quote is not closed.',
  length: 'A name can have at most 64 characters, and a flow 8192. The rest is ignored.',
  'special-characters': 'Brackets and numbers are not allowed next to a name. Use <ds-node> to configure a part.',
  ampersand: 'This is read as one part. Separate parts with + or a comma, and quote names with special characters.',
  'single-part': 'This is read as one part. Write > between caller and callee.',
  'replica-count': 'This part already has another number of replicas. Write the count once, or quote the name.',
  shares: 'The shares add up to {sum}%. They are scaled to 100%.',
  share: 'A percentage needs alternatives, such as b 90% | c 10%. It is ignored.',
  attribute: 'Unknown attribute {attribute}.',
  misplaced: '{attribute} must be set on {tag}.',
  kind: 'Unknown kind {kind}. Choose from: {kinds}.',
  nameless: 'A part needs a name. This one is ignored.',
  path: 'A name cannot describe calls. Use the flow or calls attribute.',
  'duplicate-name': 'Another part has the same name. This one is ignored.',
  'missing-endpoint': 'A link needs from and to. This one is ignored.',
  'duplicate-attribute': 'Another child also sets {attribute} for this call. This one takes precedence.',
  'unknown-part': 'There is no part {name}. The link is ignored.',
  undescribed: 'No <ds-node> describes {name}. It is drawn as a separate part.',
  correction:
    'This correction cannot be parsed. Write one complete tag, such as %% <ds-node name="db" kind="database"></ds-node>.',
  'unknown-node': 'There is no node {name}. The correction is ignored.',
  'second-flowchart': 'Only the first flowchart is read.',
  long: 'A flowchart can have at most {most} characters. The rest is ignored.',
  header: 'A flowchart must start with a line such as flowchart LR.',
  diagram: '{found} is a different diagram type. Use a flowchart here, or <ds-script> for a sequence diagram.',
  format: 'This looks like {format}, which is not supported. Use a mermaid flowchart, flow or <ds-node>.',
  unknown: 'This text is not a flowchart. Use a mermaid flowchart, flow or <ds-node>.',
  direction:
    'Expected LR, RL, TB or BT after the first word, then a new line. If line breaks were lost, put the flowchart in a <pre>.',
  comment: 'A comment must be on its own line, starting with %%.',
  curly: 'Replace the curly quotes with straight quotes.',
  'full-width': 'Full-width brackets are read as ASCII ones. To keep them as text, write a["Web（EU）"].',
  unclosed: 'A bracket is not closed.',
  brackets: 'A label with brackets or slashes needs quotes, such as a["Web (EU)"].',
  'nested-quote': 'In a label, write #quot; for a quote.',
  'space-in-name': 'A name cannot contain spaces. Use a label, such as web["Web server"].',
  comma: 'Join multiple names with &, such as b & c.',
  case: 'Keywords such as subgraph and end must be lowercase.',
  arrow: 'This is not an arrow. Write -->.',
  colon: 'An arrow label goes between pipes, such as a -->|label| b.',
  reserved: '{word} is a keyword. Capitalise it to use it as a name.',
  subgraph: 'The subgraph {title} is not closed. Write end after its last line.',
  end: 'This end has no matching subgraph.',
  shape: 'Unknown shape {shape}.',
  'link-style': 'Only {links} links are defined before this line.',
  'after-fence': 'The code fence ends here. Remove this line and the text after it.',
  line: 'This line cannot be parsed. It is ignored.',
} as const satisfies Readonly<Record<ProblemCode, string>>;

/** Messages that wrap another message with a location or a suggestion. */
export const wrappers = {
  'system.error.at-value': '{place}, {value}: {why}',
  'system.error.more': 'And {count} more.',
  'system.error.did-you-mean': '{why} Did you mean {other}?',
  'system.error.in-flow': 'flow, at "{piece}": {why}',
  'system.error.in-calls': 'calls of {name}, at "{piece}": {why}',
  'system.error.in-flowchart': 'Flowchart, line {line}: {why}',
  'system.error.in-child': '{piece}: {why}',
};

export const wrap = (id: keyof typeof wrappers, values: Sentence['values']): Sentence => ({
  id,
  template: wrappers[id],
  values,
});

const shortened = (text: string): string => {
  const letters = [...text.slice(0, 82).replace(/\s+/g, ' ')];
  return letters.length > 40 ? `${letters.slice(0, 40).join('')}…` : letters.join('');
};

/** Finds the known word that was probably meant. */
type Guess = (word: string, known: readonly string[]) => string | undefined;

/** The suggestion for an unknown word, if any. */
export const meantBy = ({ unknown }: SyntaxProblem, guess: Guess = nearest): string | undefined =>
  unknown && guess(unknown.word, [...unknown.among]);

function sentenceOf(problem: SourcedSyntaxProblem, other: string | undefined): Sentence {
  const { source, code, line, piece, name = '', values = {} } = problem;
  const why: Sentence = { id: `system.syntax.${code}`, template: syntaxMessages[code], values };
  const advice = other === undefined ? why : wrap('system.error.did-you-mean', { why, other });
  const place = source === 'node' || source === 'link' ? 'child' : source;
  return wrap(`system.error.in-${place}`, { line, piece: shortened(piece), name, why: advice });
}

/** One message per error. An undescribed part is reported only if its name resembles that of a described one. */
export const sentencesOf = (problems: readonly SourcedSyntaxProblem[], guess?: Guess): readonly Sentence[] =>
  problems.flatMap((problem) => {
    // The custom `guess` applies only to attribute names, because part names have no synonyms.
    const other = meantBy(problem, problem.code === 'attribute' ? guess : undefined);
    return problem.code === 'undescribed' && other === undefined ? [] : [sentenceOf(problem, other)];
  });
