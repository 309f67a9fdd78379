/**
 * Heading ids such as `{#setup}`, and attribute lists such as kramdown's `{: .note}`. By itself, markdown-it-attrs
 * would also swallow the braces in "the set {a, b}". So it gets delimiters that no text has, and these rules hand it
 * the real lists.
 */
import type { MarkdownIt, StateBlock, StateCore, StateInline, Token } from 'markdown-it';
import attrs from 'markdown-it-attrs';
import { readFence } from '../../fences/fence.ts';
import { matchAt } from '../source/stray-tags.ts';

const leftDelimiter = '\ufdd5';
const rightDelimiter = '\ufdd6';

/** A list runs no code. The checker would not see a reading step in it, and the plugin hides the cells under a span. */
const refused = 'on|href=|src=|data-ds|colspan|rowspan';
const item = String.raw`(?:(?:\.[\p{L}_][\p{L}\p{N}_-]*)+|#[\p{L}\p{N}_][\p{L}\p{N}_:.-]*|(?!${refused})[a-z][\w-]*=(?:"[^"{}\\\n]*"|'[^'"{}\\\n]*'|[^\s"'{},]+))`;
/** Without kramdown's colon, `{x=1}` is prose. */
export const attributeList = new RegExp(
  String.raw`\{(?:: *| *(?=[.#]|(?:id|class|style)=["']|(?:width|height)=|target=["'_]))${item}(?: +${item})* *\}`,
  'uy',
);

function delimited(list: string): string {
  const items = list
    .match(new RegExp(item, 'gu'))!
    .map((each) => (each.startsWith('.') ? each.replaceAll('.', ' .') : each.replace(/^([\w-]+)='(.*)'$/, '$1="$2"')));
  return leftDelimiter + items.join(' ') + rightDelimiter;
}

function inlineList(state: StateInline, silent: boolean): boolean {
  const list = matchAt(attributeList, state.src, state.pos);
  if (!list || state.pos + list.length > state.posMax) return false;
  if (!silent) Object.assign(state.push('text_special', '', 0), { content: list, meta: { list } });
  state.pos += list.length;
  return true;
}

function blockList(state: StateBlock, line: number, _end: number, silent: boolean): boolean {
  const list = state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]).trimEnd();
  if (matchAt(attributeList, list, 0) !== list) return false;
  const meta = { list, isBelow: line > 0 && !state.isEmpty(line - 1) };
  // Without the colon, it is prose if it stands alone, or in the middle of a paragraph.
  if (!list.startsWith('{:') && meta.isBelow !== state.isEmpty(line + 1)) return false;
  if (silent) return true;
  Object.assign(state.push('attribute_list', '', 0), { meta, map: [line, line + 1] });
  state.line = line + 1;
  return true;
}

/** A list on a line of its own belongs to the block directly above it, or else to the next one. */
function ownerOf(tokens: readonly Token[], at: number): Token | undefined {
  const { level, meta } = tokens[at]!;
  const isBlock = (token: Token): boolean => token.level <= level && token.nesting >= 0 && !token.meta?.['list'];
  const isBelow = meta!['isBelow'] && (tokens[at - 1]?.nesting ?? 1) < 1;
  // The paragraph of a tight list has no tag, so its item takes the attributes.
  let place = at;
  while (tokens[place] && (!isBlock(tokens[place]!) || tokens[place]!.hidden)) place += isBelow ? -1 : 1;
  const owner = tokens[place];
  if (owner?.type === 'fence' && readFence(owner.info, owner.content)) return undefined;
  return owner && !/^(?:html|formula|container|alert|footnote)_/.test(owner.type) ? owner : undefined;
}

function handOver({ tokens }: StateCore): void {
  for (const [at, { type, meta, children }] of tokens.entries()) {
    const owner = type === 'attribute_list' && ownerOf(tokens, at);
    if (owner) {
      // The plugin reads the end of any block's `info`, as it does for a fence.
      owner.info = (owner.info + delimited(String(meta!['list']))).replace(rightDelimiter + leftDelimiter, ' ');
      tokens[at]!.hidden = true;
    }
    let before: Token | undefined;
    for (const [place, child] of (children ?? []).entries()) {
      const previous = children![place - 1];
      if (previous?.content || !previous?.meta?.['list']) before = previous;
      if (!child.meta?.['list']) continue;
      const isAttached = before && (before.nesting < 0 || /^(?:image|code_inline)$/.test(before.type));
      const isLast = before && place === children!.length - 1 && !/[$\]]$/.test(before.content);
      const isApart = child.content.startsWith('{#') || before?.content.endsWith(' ');
      const endsBlock =
        isLast && ((tokens[at - 1]?.type === 'heading_open' && isApart) || child.content.startsWith('{:'));
      if (before?.content.endsWith(rightDelimiter)) {
        before.content = `${before.content.slice(0, -1)} ${delimited(child.content).slice(1)}`;
        before.meta!['list'] += child.content;
        child.content = '';
      } else if (isAttached || endsBlock) {
        Object.assign(child, { type: 'text', content: delimited(child.content) });
        if (before && !isAttached) before.content = before.content.trimEnd();
      }
    }
  }
}

/** @param onUnused - Called for each list that belongs to nothing. It is shown as typed. */
export function attributeLists(markdown: MarkdownIt, onUnused: (list: string, line: number) => void): void {
  const { inline, block, core, renderer, utils } = markdown;
  attrs(markdown, { leftDelimiter, rightDelimiter });
  inline.ruler.push('attribute_list', inlineList);
  block.ruler.after('fence', 'attribute_list', blockList, { alt: ['paragraph', 'blockquote'] });
  core.ruler.before('curly_attributes', 'hand_over_lists', handOver);
  core.ruler.after('curly_attributes', 'restore_lists', ({ tokens, inlineMode }) => {
    let line = 1;
    for (const { type, map, meta, hidden, children, content } of tokens) {
      if (map) line = map[0] + 1;
      if (type === 'attribute_list' && !hidden) onUnused(String(meta!['list']), line);
      for (const child of (children ?? []).filter((each) => each.meta?.['list'] && each.content)) {
        child.content = String(child.meta!['list']);
        const below = content.slice(0, content.indexOf(child.content)).split('\n').length - 1;
        if (!inlineMode) onUnused(child.content, line + below);
      }
    }
  });
  renderer.rules['attribute_list'] = (tokens, at) =>
    tokens[at]!.hidden ? '' : `<p>${utils.escapeHtml(String(tokens[at]!.meta!['list']))}</p>\n`;
}
