/** Rewrites JSX attribute expressions as HTML of the same length. */

const tagStart = /<(?:ds-[a-z-]+|[a-z]+(?=\s[^<>]*\b(?:data-ds|commandfor)))/g;
const attribute = /(\s+)([\w:-]+)=(?=\{)|\s+(?=\{)|\s+[\w:-]+(?:=(?:"[^"]*"|'[^']*'))?/y;
const token = /\/\*[^]*?\*\/|(?<=\s)\/\/.*|(?<!\w)"(?:\\.|[^"\\])*"|(?<!\w)'(?:\\.|[^'\\])*'|`(?:\\.|[^`\\])*`|[{}]/g;

const blank = (text: string): string => text.replace(/[^\r\n]/g, ' ');

/** The offset after the brace that matches the one at `from`, or -1. */
export function endOfBraces(text: string, from: number): number {
  let depth = 0;
  token.lastIndex = from;
  for (let match; (match = token.exec(text));) {
    depth += match[0] === '{' ? 1 : match[0] === '}' ? -1 : 0;
    if (depth === 0) return token.lastIndex;
  }
  return -1;
}

/** Unlike the type in `List<Order>`, a component has both of its tags. */
export const isComponent = (name: string, text: string): boolean =>
  /^[A-Z]/.test(name) && text.includes(`<${name}`) && text.includes(`</${name}>`);

/** Undefined unless the expression is a literal. */
function asHtml(name: string, braces: string): string | undefined {
  const written = `${name}=${braces}`;
  const value = braces.slice(1, -1).trim();
  if (/^(?:false|null|undefined)$/.test(value)) return blank(written);
  if (value === 'true') return name + blank(written.slice(name.length));
  const text = /^-?[\d.]+$/.test(value) ? value : /^(["'`])((?:(?!\1|\$\{)[^\\])*)\1$/.exec(value)?.[2];
  const quote = ['"', "'"].find((each) => !text?.includes(each));
  if (text === undefined || !quote) return undefined;
  const at = braces.indexOf(value) + (text === value ? 0 : 1);
  const before = braces.slice(0, at);
  const after = braces.slice(at + text.length);
  return `${name}=${blank(before.slice(1))}${quote}${text}${quote}${blank(after.slice(1))}`;
}

/** @param onComputed - Called for each attribute whose value is only known at runtime. Such attributes are dropped. */
export function withoutExpressions(source: string, onComputed: (written: string, offset: number) => void): string {
  let text = source;
  for (const { 0: tag, index } of source.matchAll(tagStart)) {
    attribute.lastIndex = index + tag.length;
    for (let match; (match = attribute.exec(source));) {
      if (source[attribute.lastIndex] !== '{') continue;
      const [, space = match[0], name = ''] = match;
      const from = match.index + space.length;
      const to = endOfBraces(source, attribute.lastIndex);
      if (to < 0) break;
      const written = source.slice(from, to);
      const isReact = /^(?:style|className|key|ref|on[A-Z].*)$/.test(name);
      const html = isReact || name === '' ? undefined : asHtml(name, source.slice(attribute.lastIndex, to));
      if (html === undefined && !isReact) onComputed(written, from);
      text = text.slice(0, from) + (html ?? blank(written)) + text.slice(to);
      attribute.lastIndex = to;
    }
  }
  return text;
}

const selfClosing =
  /<(?!(?:area|br|col|embed|hr|img|input|link|meta|source|track|wbr)[\s/])([a-z][\w.-]*)((?:[^<>"']|"[^"]*"|'[^']*')*)\/>/gi;

/** Also adds the end tags that a browser needs, which changes the length. */
export const jsxAsHtml = (jsx: string): string => withoutExpressions(jsx, () => {}).replace(selfClosing, '<$1$2></$1>');
