import { defaultKeymap, history, historyKeymap, insertNewlineKeepIndent, isolateHistory } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { type Diagnostic, lintGutter, linter, nextDiagnostic } from '@codemirror/lint';
import { openSearchPanel, search, searchKeymap } from '@codemirror/search';
import { Compartment, type EditorStateConfig } from '@codemirror/state';
import { EditorView, type Panel, keymap, showPanel } from '@codemirror/view';
import { CodeElement, type Config, create, describe, isCrlf, toLf } from './element';
import { SYNTAXES, type SyntaxName, detect, findFaults, formatJson } from './syntax';

const TEXT_SYNTAXES: SyntaxName[] = ['text', 'json', 'xml', 'yaml', 'properties'];

/** Edits text. Fires `change` when `value` or the attribute `data-syntax` changes. Ctrl+S submits the surrounding form. */
export class ZnodeEditor extends CodeElement {
  private syntax: SyntaxName = 'text';
  private lineEnd = '\n';
  private readonly language = new Compartment();
  private readonly status = create('div', { role: 'status', className: 'cm-status' });

  constructor() {
    super();
    // The page can't see into the shadow root, and would take typed letters for its shortcuts.
    this.addEventListener('keydown', (event) => {
      if (event.defaultPrevented || !(event.ctrlKey || event.metaKey)) event.stopPropagation();
    });
  }

  get value(): string {
    return this.view?.state.doc.sliceString(0, undefined, this.lineEnd) ?? '';
  }

  protected configure({ name, original, text, syntax }: Config): EditorStateConfig {
    this.syntax = syntax || detect(name, original);
    this.lineEnd = isCrlf(original) ? '\r\n' : '\n';
    const isMixed = original.includes('\r') && !isCrlf(original);
    const submit = () => {
      this.closest('form')?.requestSubmit();
      return true;
    };
    const keys = [
      { key: 'Mod-s', run: submit, scope: 'editor search-panel' },
      { key: 'F8', run: nextDiagnostic },
      // The default also deletes white space around the cursor.
      { key: 'Enter', run: insertNewlineKeepIndent, shift: insertNewlineKeepIndent },
    ];
    const extensions = [
      this.language.of(SYNTAXES[this.syntax].language),
      showPanel.of((view) => this.createToolbar(view)),
      showPanel.of(() => ({ dom: this.status })),
      history(),
      bracketMatching(),
      search({ top: true }),
      linter((view) => this.lint(view), { delay: 400, needsRefresh: (update) => update.transactions.some((step) => step.reconfigured) }),
      lintGutter(),
      keymap.of([...keys, ...searchKeymap, ...historyKeymap, ...defaultKeymap]),
      isMixed ? [] : EditorView.clipboardInputFilter.of(toLf),
      EditorView.updateListener.of((update) => update.docChanged && this.notify()),
    ];
    return { doc: isCrlf(original) ? toLf(text) : text, extensions };
  }

  private notify(): void {
    this.dataset.syntax = this.syntax;
    this.dispatchEvent(new Event('change'));
  }

  private lint({ state }: EditorView): Diagnostic[] {
    const faults = findFaults(this.syntax, state.doc.toString());
    this.status.textContent = describe(state, faults[0]);
    return faults.map(({ from, to, phrase }) => ({ from, to, severity: 'error', message: state.phrase(phrase) }));
  }

  /** Indents the JSON, or goes to the error that prevents it. */
  private format(view: EditorView): void {
    const text = view.state.doc.toString();
    const [fault] = findFaults('json', text);
    if (fault) view.dispatch({ selection: { anchor: fault.from }, scrollIntoView: true });
    else view.dispatch({ changes: { from: 0, to: text.length, insert: formatJson(text) }, annotations: isolateHistory.of('full') });
    view.focus();
  }

  private createToolbar(view: EditorView): Panel {
    const phrase = (text: string) => view.state.phrase(text);
    const className = 'cm-button';
    const find = create('button', { className, onclick: () => openSearchPanel(view) }, phrase('Find'));
    const format = create('button', { className, hidden: this.syntax !== 'json', onclick: () => this.format(view) }, phrase('Format'));
    const names = this.syntax === 'hex' ? [this.syntax] : TEXT_SYNTAXES;
    const options = names.map((value) => create('option', { value }, phrase(SYNTAXES[value].label)));
    const select = create('select', { className, ariaLabel: phrase('Syntax') }, ...options);
    select.value = this.syntax;
    select.onchange = () => {
      this.syntax = select.value as SyntaxName;
      format.hidden = this.syntax !== 'json';
      view.dispatch({ effects: this.language.reconfigure(SYNTAXES[this.syntax].language) });
      this.notify();
    };
    return { top: true, dom: create('div', { className: 'cm-toolbar' }, select, find, format) };
  }
}
