/** Reads the text after a fence's opening backticks, in the forms of CommonMark, Pandoc, Quarto and MyST. */

export interface Info {
  readonly language: 'ds' | 'mermaid';
  /** Attributes for the diagram, as markup. */
  readonly attributes: string;
}

/** `ds`, `{ds}`, `{.ds}`, `{#id .ds}` or `{code-block} ds`. */
const opening = /^\s*(?:\{code(?:-block)?\}\s*|\{\s*(#\S+\s+)?\.?)?(ds|mermaid)(?![^\s:,{}])(?::\S*)?/i;
const word = /#([\w-]+)|[.]?[\w-]+(?:=(?:"[^"]*"|'[^']*'|“[^”]*”|[^\s},]*))?/g;
/** Options of highlighters and site generators. */
const hostOption =
  /^(?:[.\d]|(?:title|file(?:name)?|caption|frame|wrap|(?:no-?)?copy|showLineNumbers|startLineNumber|linenums|linenos(?:tart)?|lineNumbers|hl_lines|hl|highlight|mark|ins|del|collapse|class|style|icon|lines|startFrom|eval|echo)(?:=|$))/i;

/** The common attributes that need no value. Any other bare word is a title or an option of the host. */
const isSwitch = /^(?:paused|loop|auto-pace|readonly|no-controls|minimal|follow|trail)$/i;

/** Null for other languages. */
export function readInfo(info: string): Info | null {
  const [start, id = '', name] = opening.exec(info) ?? [];
  if (start === undefined) return null;
  const language = name!.toLowerCase() as Info['language'];
  // What follows `mermaid` is meant for Mermaid's tools. Brackets hold the title of a tab.
  const rest = language === 'ds' ? id + info.slice(start.length).replace(/^\s*\[[^\]]*\]/, '') : '';
  const words = [...rest.matchAll(word)].map(([text, id]) => (id ? `id="${id}"` : text));
  const attributes = words.filter((text) => (text.includes('=') ? !hostOption.test(text) : isSwitch.test(text)));
  return { language, attributes: attributes.map((text) => ` ${text}`).join('') };
}
