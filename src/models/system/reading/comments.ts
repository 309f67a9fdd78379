/** The comments of the two texts that describe a system. */

export const flowComments = /(?:^|[^\S\n])(?:#|\/\/|%%)[^\S\n].*/gm;

/** In these parts of a flowchart, the signs of a comment are text. */
const literals = [
  /%%\{[^]*?\}%%/, // A directive
  /"[^"]*"|\[[^[\]]*\]|\([^()]*\)|\{[^{}]*\}/, // The label of a node
  /\|[^|\n]*\||(?<![-=.])(?:--|==|-\.) [^>\n]{1,200}? (?=--|==|\.-)/, // The label of an arrow
  /^[^\S\n]*(?:subgraph\b[^[;\n]*$|(?:acc\w+|title)[^\S\n]*:.*)/, // A title
];
/** Mermaid rejects a comment after a statement, and one with other signs, but their author still meant a comment. */
const comment = /(?:^|[^\S\n])%%(?!\{).*|^[^\S\n]*(?:\/\/|#[^\S\n]).*/;

export const flowchartComments = new RegExp(
  `(${literals.map(({ source }) => source).join('|')})|${comment.source}`,
  'gm',
);
