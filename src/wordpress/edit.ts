/** The block in the editor: a preview and, while it is selected, a menu of figures and its markup. */
import { readPost } from '../editor/post/post.ts';
import type { Post } from '../editor/post/post.ts';
import { hasSource, untouchedChoice, withSource } from './figures.ts';
import type { Choice } from './figures.ts';
import { editableForm, fencedTextOf, fenceProblemsOf, markupOf } from './markup.ts';
import { addBlocks, blocksOf } from './paste.ts';
import { piecesOf } from './pieces.ts';
import { usePreview } from './preview.ts';
import type { Preview } from './preview.ts';
import { wp } from './wp.ts';
import type { Attributes } from './wp.ts';

const { createElement: h, useEffect, useMemo, useRef, useState } = wp.element;
const { Button, Placeholder, SelectControl, TextareaControl, ToolbarButton } = wp.components;

interface Props {
  readonly attributes: Attributes;
  readonly choices: readonly Choice[];
  readonly clientId: string;
  readonly isSelected: boolean;
  setAttributes(attributes: Attributes): void;
}

/** Without these, WordPress 6.7 and later log deprecation warnings. */
const noMargin = { __nextHasNoMarginBottom: true };
const fullSize = { __next40pxDefaultSize: true };

const button = (label: string, onClick: () => void, isBusy = false): unknown =>
  h(Button, { ...fullSize, variant: 'secondary', style: { justifySelf: 'start' }, isBusy, onClick }, label);

function Menu({ attributes: { content = '' }, choices, clientId, setAttributes }: Props): unknown {
  const current = useMemo(() => untouchedChoice(choices, content), [content]);
  const isReplaced = current || !content.trim();
  const onChange = (id: string): void => {
    const html = choices.find((choice) => choice.id === id)!.markup;
    if (isReplaced) setAttributes({ content: html });
    else addBlocks(blocksOf([{ kind: 'diagram', html }]), clientId);
  };
  const optionsOf = (topic: string): unknown[] =>
    choices.filter((choice) => choice.topic === topic).map(({ id, title }) => h('option', { value: id }, title));
  const label = isReplaced ? wp.i18n.__('Figure', 'ds-elements') : wp.i18n.__('Add a figure below', 'ds-elements');
  return h(
    SelectControl,
    { ...noMargin, ...fullSize, label, help: current?.summary, value: current?.id ?? '', onChange },
    h('option', { value: '', disabled: true }, wp.i18n.__('Choose one', 'ds-elements')),
    ...[...new Set(choices.map(({ topic }) => topic))].map((topic) =>
      h('optgroup', { label: topic }, ...optionsOf(topic)),
    ),
  );
}

/** Steps and controls may belong to a diagram in another block. */
function problemOf(post: Post): string | undefined {
  const {
    text,
    figures,
    problems: [problem],
    isIncomplete,
  } = post;
  const [inFence] = fenceProblemsOf(post);
  if (inFence) return `${inFence.text}.`;
  if (problem && figures.length === 0 && (isIncomplete || piecesOf(text).length === 0)) return `${problem.text}.`;
  return isIncomplete
    ? wp.i18n.__('A tag or a quote is still open. Close it before you publish.', 'ds-elements')
    : undefined;
}

function Fields(props: Props & { readonly preview: Preview }): unknown {
  const {
    attributes: { content = '' },
    preview,
    setAttributes,
  } = props;
  // Mermaid text is stored as HTML, but must not change under the cursor.
  const [draft, setDraft] = useState({ text: '', content: '' });
  const [loading, setLoading] = useState<'busy' | 'failed' | null>(null);
  const text = useMemo(() => (draft.content === content ? draft.text : editableForm(content)), [draft, content]);
  const post = useMemo(() => readPost(text), [text]);
  const latest = useRef(post);
  latest.current = post;
  const field = useRef<HTMLElement | null>(null);

  const write = (typed: string): void => {
    const next = { text: typed, content: markupOf(typed) };
    setDraft(next);
    setLoading(null);
    setAttributes({ content: next.content });
  };
  const showSource = async (): Promise<void> => {
    setLoading('busy');
    const source = await preview.sourceOf(post.figures[0]!.tag).catch(() => null);
    setLoading(source ? null : 'failed');
    // The author may have gone on typing, or left the block.
    if (!source || !field.current || latest.current !== post) return;
    field.current.querySelector('textarea')!.focus();
    write(editableForm(withSource(post, source)));
  };
  // Earlier versions stored Mermaid text as it was typed, which draws nothing.
  const undrawn = !content.includes('</') && fencedTextOf(content);
  const problem =
    loading === 'failed'
      ? wp.i18n.__(
          'The diagram could not write its source. Remove the attributes that you added, or check your connection.',
          'ds-elements',
        )
      : (problemOf(post) ?? preview.problem);

  return h(
    'div',
    { ref: field, style: { display: 'grid', gridTemplateColumns: 'minmax(0, 1fr)', gap: 12, width: '100%' } },
    h('strong', { role: 'status', style: { display: 'contents' } }, problem),
    h(TextareaControl, {
      ...noMargin,
      label: wp.i18n.__('Markup', 'ds-elements'),
      help: wp.i18n.__(
        'HTML from the gallery or the editor, or a Mermaid flowchart or sequence diagram. To rename a part everywhere, set names="old=New" on its diagram.',
        'ds-elements',
      ),
      value: text,
      rows: Math.min(12, text.split('\n').length + 2),
      spellCheck: false,
      dir: 'ltr',
      style: { fontFamily: 'monospace' },
      onChange: write,
    }),
    hasSource(post) && button(wp.i18n.__('Edit the source', 'ds-elements'), showSource, loading === 'busy'),
    undrawn && button(wp.i18n.__('Draw this text', 'ds-elements'), () => write(undrawn)),
    h(Menu, props),
  );
}

export function Edit(props: Props): unknown {
  const { content = '' } = props.attributes;
  const preview = usePreview(content, (heights) => {
    if (heights === (props.attributes.heights ?? '')) return;
    // The author did not make this change, so it must not become a step of Undo.
    wp.data.dispatch('core/block-editor').__unstableMarkNextChangeAsNotPersistent?.();
    props.setAttributes({ heights });
  });
  const ref = useRef<HTMLElement | null>(null);
  const blockProps = wp.blockEditor.useBlockProps({ ref, style: { minHeight: 24 } });
  // WordPress focuses a new block's first field. After a paste, Enter should start a paragraph instead.
  useEffect(() => {
    if (content && ref.current?.matches(':focus-within')) ref.current.focus();
  }, []);
  const label = content ? undefined : wp.i18n.__('Distributed system', 'ds-elements');
  // Below a tall diagram, the field is out of view.
  const onClick = (): void => ref.current!.querySelector('textarea')?.focus();
  return h(
    'div',
    blockProps,
    h(
      wp.blockEditor.BlockControls,
      { group: 'other' },
      h(ToolbarButton, { onClick }, wp.i18n.__('Edit markup', 'ds-elements')),
    ),
    preview.element,
    (props.isSelected || !content.trim()) && h(Placeholder, { label }, h(Fields, { ...props, preview })),
  );
}
