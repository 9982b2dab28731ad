import { getChunks, unifiedMergeView } from '@codemirror/merge';
import { EditorState, type EditorStateConfig, Text } from '@codemirror/state';
import { EditorView, type Panel, showPanel } from '@codemirror/view';
import { CodeElement, type Config, create, describe, isCrlf, toLf } from './element';
import { detect, findFaults } from './syntax';

/** Shows how `text` differs from `original`, and its first error. */
export class ZnodeDiff extends CodeElement {
  override connectedCallback(): void {
    super.connectedCallback();
    // In a long line, the first change can be far down.
    const chunk = this.view && getChunks(this.view.state)?.chunks[0];
    if (!this.view || !chunk) return;
    const position = Math.min(chunk.fromB + (chunk.changes[0]?.fromB ?? 0), this.view.state.doc.length);
    this.view.dispatch({ effects: EditorView.scrollIntoView(position) });
  }

  protected configure({ name, original, text, syntax }: Config): EditorStateConfig {
    const [before, doc] = isCrlf(original) && isCrlf(text) ? [toLf(original), toLf(text)] : [original, text];
    const [fault] = findFaults(syntax || detect(name, original), doc);
    const warning = ({ state }: EditorView): Panel => ({
      top: true,
      dom: create('div', { role: 'status', className: 'cm-status' }, describe(state, fault)),
    });
    const diff = unifiedMergeView({
      original: Text.of(before.split('\n')),
      mergeControls: false,
      collapseUnchanged: { margin: 2 },
      diffConfig: { scanLimit: 5_000, timeout: 500 },
    });
    return { doc, extensions: [diff, EditorState.readOnly.of(true), EditorView.editable.of(false), showPanel.of(fault ? warning : null)] };
  }
}
