/**
 * Turns a paste into blocks. A `raw` transform cannot do this: WordPress first reads the text as Markdown, which splits
 * a diagram at its blank lines and changes its arrows, and it inserts a single line without asking any transform.
 */
import { piecesOf } from './pieces.ts';
import type { Piece } from './pieces.ts';
import { blockName, wp } from './wp.ts';
import type { Block } from './wp.ts';

const store = 'core/block-editor';

export const blocksOf = (pieces: readonly Piece[]): Block[] =>
  pieces.flatMap(({ kind, html }) => {
    if (kind === 'diagram') return wp.blocks.createBlock(blockName, { content: html });
    // Since WordPress 7.1, a Custom HTML block has no `content` to set.
    const HTML = kind === 'code' ? `<!-- wp:html -->${html}<!-- /wp:html -->` : html;
    return wp.blocks.pasteHandler({ HTML, mode: 'BLOCKS' });
  });

const fitIn = (blocks: Block[], parentId: string): boolean =>
  blocks.every(({ name }) => wp.data.select(store).canInsertBlockType(name, parentId));

/** Adds blocks in place of an empty block, or after one, such as the list around an item. False if none may be added. */
export function addBlocks(blocks: Block[], nearId: string | undefined): boolean {
  const editor = wp.data.select(store);
  const actions = wp.data.dispatch(store);
  if (!nearId) {
    actions.insertBlocks(blocks, 0, '');
    return fitIn(blocks, '');
  }
  const id = [nearId, ...editor.getBlockParents(nearId, true)].find((each) =>
    fitIn(blocks, editor.getBlockRootClientId(each)),
  );
  if (!id) return false;
  const { name, attributes } = editor.getBlock(id);
  const isEmpty = ['core/paragraph', blockName].includes(name) && !attributes.content?.toString().trim();
  if (isEmpty && editor.canRemoveBlock(id)) actions.replaceBlocks(id, blocks);
  else actions.insertBlocks(blocks, editor.getBlockIndex(id) + 1, editor.getBlockRootClientId(id));
  return true;
}

/** Where markup is meant to stay text. */
const verbatim = 'input,textarea,pre,code,.mce-content-body,.CodeMirror,.cm-editor';

function onPaste(event: ClipboardEvent): void {
  const target = event.target as Element;
  const focused = target.ownerDocument.activeElement;
  if (!event.clipboardData || !focused?.closest('.editor-styles-wrapper')) return;
  if (focused.closest(verbatim) || target.closest?.(verbatim)) return;
  const id = wp.data.select(store).getSelectedBlockClientIds().at(-1);
  if (!id && !focused.closest('.wp-block-post-title')) return;
  const pieces = piecesOf(event.clipboardData.getData('text/plain'), event.clipboardData.getData('text/html'));
  if (pieces.length === 0 || !addBlocks(blocksOf(pieces), id)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

export function watchPastes(): void {
  addEventListener('paste', onPaste, true);
  // The editor replaces its frame at times, and selecting a block there changes the store. A listener is added only once.
  wp.data.subscribe(() => {
    for (const frame of document.getElementsByName('editor-canvas'))
      (frame as HTMLIFrameElement).contentDocument?.defaultView?.addEventListener('paste', onPaste, true);
  });
}
