// CodeMirror as two custom elements, so that the page needs no bindings.
import { ZnodeDiff } from './diff';
import { ZnodeEditor } from './editor';

// Two quick clicks can load the script twice.
if (!customElements.get('znode-editor')) {
  customElements.define('znode-editor', ZnodeEditor);
  customElements.define('znode-diff', ZnodeDiff);
}
