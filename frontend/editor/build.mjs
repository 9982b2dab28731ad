// Writes the bundle and its licences to style/assets/editor. With --check, fails instead if the committed files differ.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { build } from 'esbuild';

const { outputFiles, metafile } = await build({
  entryPoints: ['src/main.ts'],
  bundle: true,
  minify: true,
  // Not a module, because browsers remember that a module failed to load, and never try again.
  format: 'iife',
  target: 'es2022',
  banner: { js: '// Generated from frontend/editor. Licences: LICENSES.txt, beside this file.' },
  metafile: true,
  write: false,
});

const folders = new Set(Object.keys(metafile.inputs).flatMap((file) => file.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
const licences = [...folders].sort().map((folder) => {
  const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
  const file = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
  if (!file || !['MIT', 'ISC'].includes(license)) throw new Error(`review the licence of ${name}: ${license}`);
  return `== ${name} ${version} ==\n\n${readFileSync(`${folder}/${file}`, 'utf8').replaceAll('\r', '').trim()}\n`;
});

for (const [name, text] of Object.entries({ 'editor.js': outputFiles[0].text, 'LICENSES.txt': licences.join('\n') })) {
  const file = `../../style/assets/editor/${name}`;
  if (!process.argv.includes('--check')) writeFileSync(file, text);
  else if (readFileSync(file, 'utf8') !== text) throw new Error(`${name} does not match its source: run "npm run build" in frontend/editor`);
}
