/** CodeMirror in the site's colours. They are custom properties, so one theme serves light and dark. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const colours = HighlightStyle.define([
  { tag: [tags.tagName, tags.keyword, tags.link, tags.labelName], color: 'var(--accent)' },
  { tag: [tags.attributeName, tags.controlOperator, tags.character], color: 'var(--gold-text)' },
  { tag: [tags.attributeValue, tags.string], color: 'var(--code-value)' },
  { tag: [tags.comment, tags.angleBracket, tags.meta], color: 'var(--muted)' },
  { tag: [tags.heading, tags.strong], fontWeight: 'bold' },
  { tag: tags.emphasis, fontStyle: 'italic' },
]);

const control = {
  border: '1px solid var(--box)',
  borderRadius: '9px',
  background: 'var(--page)',
  fontSize: 'inherit',
};

const parts = EditorView.theme({
  '&': { background: 'var(--page)', color: 'var(--text)' },
  '&.cm-focused': { outline: 'none' },
  '&.cm-focused .cm-gutters': { boxShadow: 'inset 2px 0 var(--accent)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6', fontVariantLigatures: 'none' },
  '.cm-content': { paddingBlock: '10px', caretColor: 'var(--text)' },
  '.cm-content:focus-visible': { outline: 'none' },
  '.cm-content ::selection, .cm-searchMatch': { background: 'var(--code-selected)' },
  '.cm-searchMatch-selected': { outline: '1px solid var(--accent)' },
  '.cm-activeLine': { background: 'none' },
  '&.cm-focused .cm-activeLine': { background: 'var(--card)' },
  '.cm-placeholder': { color: 'var(--muted)' },
  '.cm-specialChar': { color: 'var(--danger)' },
  '.cm-gutters': { border: 'none', background: 'var(--page)', color: 'var(--muted)' },
  '.cm-gutter-lint': { width: '1.1em' },
  '.cm-lint-marker': { width: '0.7em', height: '0.7em', marginTop: '0.25em' },
  '.cm-lintRange-error': {
    background: 'none',
    textDecoration: 'underline wavy var(--danger) 1px',
    textUnderlineOffset: '3px',
  },
  '.cm-lintRange-info': { background: 'none' },
  '.cm-panels': { borderColor: 'var(--hair)', background: 'var(--card)', color: 'var(--text)' },
  '.cm-textfield, .cm-button, .cm-button:active': control,
  '.cm-panel.cm-search': { paddingRight: 'var(--target)' },
  '.cm-panel.cm-search label': { display: 'inline-block', fontSize: 'inherit' },
  '.cm-panel.cm-search [name=close]': { width: 'var(--target)', right: '0' },
  '.cm-tooltip': {
    maxWidth: 'min(28rem, 92vw)',
    border: '1px solid var(--line)',
    borderRadius: '6px',
    background: 'var(--page)',
    boxShadow: '0 4px 16px rgb(0 0 0 / 18%)',
    fontSize: '0.8125rem',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { maxWidth: '100%', maxHeight: '14em', fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '5px 10px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--code-selected)',
    color: 'var(--text)',
    outline: '1px solid var(--accent)',
    outlineOffset: '-1px',
  },
  '.cm-completionDetail': { marginLeft: '1em', color: 'var(--muted)', font: '1em var(--font)' },
  '.cm-tooltip.cm-completionInfo': { padding: '0' },
  '.cm-explanation': { padding: '6px 10px' },
});

export const theme = [parts, syntaxHighlighting(colours)];
