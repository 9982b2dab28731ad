// The syntaxes of znode data: detection, highlighting, errors and formatting.
import { json } from '@codemirror/lang-json';
import { xml } from '@codemirror/lang-xml';
import { yaml } from '@codemirror/lang-yaml';
import { StreamLanguage } from '@codemirror/language';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import type { Extension } from '@codemirror/state';
import { XmlError, parseXml } from '@rgrove/parse-xml';
import { format, visit } from 'jsonc-parser';
import { parseAllDocuments } from 'yaml';

export type SyntaxName = 'text' | 'json' | 'xml' | 'yaml' | 'properties' | 'hex';

export interface Fault {
  from: number;
  to: number;
  /** An English phrase, which is also the key of its translation. */
  phrase: string;
}

const MAX_FAULTS = 100;
const SYNTAX_ERROR = 'Syntax error';
/** The YAML parser takes quadratic time to find duplicate keys. */
const MAX_UNIQUE_KEYS_LENGTH = 65_536;

export const SYNTAXES: Record<SyntaxName, { label: string; language: Extension; check: (text: string) => Fault[] }> = {
  text: { label: 'Text', language: [], check: () => [] },
  json: { label: 'JSON', language: json(), check: checkJson },
  xml: { label: 'XML', language: xml({ autoCloseTags: false }), check: checkXml },
  yaml: { label: 'YAML', language: yaml(), check: checkYaml },
  properties: { label: 'Properties', language: StreamLanguage.define(properties), check: checkProperties },
  hex: { label: 'Hex', language: [], check: checkHex },
};

/** Guesses from the end of the znode's name, or else from the first line that isn't a comment. */
export function detect(name: string, text: string): SyntaxName {
  const suffix = /\.(json|xml|yaml|properties)$/.exec(name.toLowerCase().replace(/\.yml$/, '.yaml'));
  if (suffix) return suffix[1] as SyntaxName;
  const lines = text.slice(0, 8_192).split('\n');
  const first = lines.map((line) => line.trim()).find((line) => /^[^#!]/.test(line)) ?? '';
  const isIpv6Address = /^\[[\da-f]*:/i.test(first);
  if (!isIpv6Address && /^(\{|\[\s*($|["{[\d]))/.test(first)) return 'json';
  if (first.startsWith('<')) return 'xml';
  if (/^[\w.-]+\s*=/.test(first)) return 'properties';
  return /^(---|- |[\w.-]+:( |$))/.test(first) ? 'yaml' : 'text';
}

export function findFaults(syntax: SyntaxName, text: string): Fault[] {
  try {
    const faults = text ? SYNTAXES[syntax].check(text).slice(0, MAX_FAULTS) : [];
    return faults.map(({ from, to, phrase }) => ({ from: Math.min(from, text.length), to: Math.min(to, text.length), phrase }));
  } catch {
    // The parsers are recursive.
    return [{ from: 0, to: 0, phrase: 'Nested too deeply to check' }];
  }
}

/** Indents valid JSON. Only white space between tokens changes, so numbers, escapes, and the order and repeats of keys stay. */
export function formatJson(text: string): string {
  const start = text.startsWith('\ufeff') ? 1 : 0;
  const edits = format(text.slice(start).trimEnd(), undefined, { insertSpaces: true, tabSize: 2, eol: '\n' });
  // Both `applyEdits` and CodeMirror take quadratic time for the many edits of one long line.
  let formatted = '';
  let position = 0;
  for (const { offset, length, content } of edits) {
    formatted += text.slice(position, start + offset) + content;
    position = start + offset + length;
  }
  return formatted + text.slice(position);
}

function checkJson(text: string): Fault[] {
  const faults: Fault[] = [];
  const onError = (_code: unknown, from: number, length: number) => faults.push({ from, to: from + length, phrase: SYNTAX_ERROR });
  visit(text.replace(/^\ufeff/, ' '), { onError }, { disallowComments: true });
  // Further errors mostly follow from the first.
  return faults.slice(0, 1);
}

/** The grammar that highlights XML can't judge it: it rejects an inline DTD, and accepts a repeated attribute or a second root. */
function checkXml(text: string): Fault[] {
  try {
    // The parser skips a DTD, which may define entities.
    parseXml(text, { ignoreUndefinedEntities: text.includes('<!DOCTYPE') });
    return [];
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    // The position counts code points.
    const from = [...text].slice(0, error.pos).join('').length;
    return [{ from, to: from + 1, phrase: error.message.startsWith('Missing end tag') ? 'Missing or wrong closing tag' : SYNTAX_ERROR }];
  }
}

function checkYaml(text: string): Fault[] {
  const documents = parseAllDocuments(text, { prettyErrors: false, uniqueKeys: text.length <= MAX_UNIQUE_KEYS_LENGTH });
  const errors = documents.flatMap((document) => document.errors);
  return errors.map(({ pos: [from, to], code }) => ({ from, to, phrase: code === 'DUPLICATE_KEY' ? 'Duplicate key' : SYNTAX_ERROR }));
}

/** Finds the only error that `java.util.Properties` knows. */
function checkProperties(text: string): Fault[] {
  const escapes = [...text.matchAll(/^[ \t]*[#!].*|\\(?:(u(?![\da-fA-F]{4}))|.)/gm)].filter((match) => match[1]);
  return escapes.map(({ index }) => ({ from: index, to: index + 2, phrase: 'Invalid Unicode escape' }));
}

function checkHex(text: string): Fault[] {
  const phrase = 'Enter pairs of hexadecimal digits';
  const from = text.search(/[^\da-f\s]/i);
  if (from >= 0) return [{ from, to: from + 1, phrase }];
  if (text.replace(/\s/g, '').length % 2 === 0) return [];
  const odd = [...text.matchAll(/\S+/g)].filter(([digits]) => digits.length % 2);
  return odd.map((match) => ({ from: match.index, to: match.index + match[0].length, phrase }));
}
