// What the editor and the diff share.
import { EditorState, type EditorStateConfig } from '@codemirror/state';
import { EditorView, highlightSpecialChars, lineNumbers } from '@codemirror/view';
import type { Fault, SyntaxName } from './syntax';
import { theme } from './theme';

/** Written by `app/src/pages/znodes/edit/code_mirror.rs`. */
export interface Config {
  /** The znode's name. */
  name: string;
  label: string;
  original: string;
  text: string;
  /** Empty to detect it. */
  syntax: SyntaxName | '';
  phrases: [string, string][];
}

/** Hosts CodeMirror in a shadow root. There it uses constructed style sheets, which `style-src 'self'` allows, instead of `<style>`. */
export abstract class CodeElement extends HTMLElement {
  /** A {@link Config} as JSON, read when the element is inserted. */
  config = '';
  protected view?: EditorView;
  private readonly root = this.attachShadow({ mode: 'open' });

  protected abstract configure(config: Config): EditorStateConfig;

  connectedCallback(): void {
    // An element that was only moved keeps its text.
    const state = this.view?.state ?? this.createState(JSON.parse(this.config) as Config);
    this.view = new EditorView({ state, parent: this.root, root: this.root });
  }

  disconnectedCallback(): void {
    this.view?.destroy();
  }

  override focus(): void {
    this.view?.focus();
  }

  private createState(config: Config): EditorState {
    const { doc, extensions = [] } = this.configure(config);
    const shared = [
      // By default CodeMirror turns every CR into a line break. This keeps it as a visible character.
      EditorState.lineSeparator.of('\n'),
      // CodeMirror reads U+FFFF in the page as a line break, so that is drawn as a symbol too.
      highlightSpecialChars({ addSpecialChars: /[\u00a0\uffff]/ }),
      EditorState.phrases.of(Object.fromEntries(config.phrases)),
      EditorView.contentAttributes.of({ 'aria-label': config.label, tabindex: '0' }),
      EditorView.lineWrapping,
      lineNumbers(),
      theme,
    ];
    return EditorState.create({ doc, extensions: [shared, extensions] });
  }
}

/** Returns whether there are line ends, and all are CRLF. */
export function isCrlf(text: string): boolean {
  return text.includes('\r') && !/\r(?!\n)|(?<!\r)\n/.test(text);
}

export function toLf(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

export function describe(state: EditorState, fault?: Fault): string {
  if (!fault) return '';
  const line = state.doc.lineAt(fault.from);
  return state.phrase('Line $1, column $2: $3', line.number, fault.from - line.from + 1, state.phrase(fault.phrase));
}

export function create<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}
