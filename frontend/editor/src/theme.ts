// The editor's look. All colours are the page's tokens, so it follows the light and the dark theme.
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const highlighting = HighlightStyle.define([
  { tag: [tags.propertyName, tags.tagName, tags.definition(tags.variableName), tags.heading], color: 'var(--busy)' },
  { tag: [tags.string, tags.quote], color: 'var(--ok)' },
  { tag: [tags.number, tags.bool, tags.null, tags.attributeName, tags.labelName], color: 'var(--risk)' },
  { tag: [tags.comment, tags.meta], color: 'var(--ink-3)' },
]);

const layout = EditorView.theme({
  '&': { maxHeight: 'var(--editor-height)', background: 'var(--surface)', color: 'var(--ink)' },
  // A wider outline would be clipped by the pane that scrolls.
  '&.cm-focused': { outline: '1px solid var(--focus)' },
  '.cm-panel :focus-visible': { outline: '2px solid var(--focus)' },
  '.cm-scroller': { overflow: 'auto', font: 'var(--t-12)/1.6 var(--mono)', fontVariantLigatures: 'none' },
  '.cm-content, .cm-gutter': { minHeight: 'var(--editor-min-height, 0)' },
  '.cm-content': { caretColor: 'var(--ink)', paddingRight: '.5rem' },
  '.cm-gutters': { background: 'var(--sunken)', color: 'var(--ink-3)', borderColor: 'var(--line)' },
  '.cm-specialChar': { color: 'var(--down)' },
  '.cm-panels, .cm-tooltip': { background: 'var(--surface)', color: 'var(--ink)', borderColor: 'var(--line)' },
  // Sticky panels would cover each other on a phone.
  '.cm-panels': { position: 'relative' },
  '.cm-toolbar': { display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: '.5rem', padding: '.5rem 1rem' },
  '.cm-status': { minHeight: '1lh', padding: '.2rem 1rem', color: 'var(--down)' },
  '.cm-button, .cm-button:active, .cm-textfield': {
    boxSizing: 'border-box',
    minHeight: 'var(--ctl-s)',
    padding: '0 .5rem',
    border: '1px solid var(--edge)',
    borderRadius: 'var(--r-2)',
    background: 'var(--surface)',
    color: 'inherit',
    font: 'var(--t-12) var(--sans)',
  },
  'button.cm-button': { borderColor: 'var(--line-2)', boxShadow: 'var(--sh-1)', fontWeight: 'var(--w-mid)', cursor: 'pointer' },
  'button.cm-button:hover': { background: 'var(--hover)' },
  // CodeMirror's own labels are in lower case.
  '.cm-button::first-letter': { textTransform: 'uppercase' },
  '.cm-panel.cm-search': { padding: '.3rem 2rem .3rem 1rem' },
  '.cm-panel.cm-search label': { display: 'inline-block', fontSize: 'var(--t-12)' },
  '.cm-panel.cm-search [type=checkbox]': { verticalAlign: 'middle', accentColor: 'var(--ink)' },
  '.cm-panel.cm-search [name=close]': { width: '1.5rem', height: '1.5rem' },
  // Selecting all matches needs multiple cursors, which are off.
  '.cm-panel.cm-search [name=select]': { display: 'none' },
  '.cm-searchMatch': { background: 'var(--risk-wash)', outline: '1px solid var(--risk-mark)' },
  '.cm-searchMatch-selected': { outlineWidth: '2px' },
  '.cm-deletedChunk': { background: 'var(--down-wash)' },
  '&.cm-merge-b .cm-changedLine': { background: 'var(--ok-wash)' },
  '&.cm-merge-b .cm-deletedChunk .cm-deletedText': { background: 'var(--down-rim)', textDecoration: 'line-through' },
  '&.cm-merge-b .cm-changedText': { background: 'var(--ok-rim)' },
  '.cm-collapsedLines': { background: 'var(--sunken)', color: 'var(--ink-2)' },
});

export const theme = [layout, syntaxHighlighting(highlighting)];
