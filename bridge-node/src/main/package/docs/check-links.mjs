// Usage: node check-links.mjs FOLDER
// Prints the dead links of all Markdown pages in a checkout or an unpacked package, and exits with 1 if there is one.
// A link must stay inside the folder. URLs are not checked.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listTree } from './files.mjs';
import { anchorsOf, linksOf, resolveTarget } from './markdown.mjs';

const root = process.argv[2];
const files = new Set(process.argv.length === 3 && existsSync(root) ? listTree(root) : []);
const pages = [...files]
  .filter((path) => path.endsWith('.md'))
  .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
const anchors = new Map(pages.map(({ path, text }) => [path, anchorsOf(text)]));

/**
 * Returns why a link is dead, or undefined.
 * @param {string} pagePath
 * @param {import('./markdown.mjs').Link} link
 */
function problemOf(pagePath, link) {
  if (link.target === undefined) return `undefined reference: ${link.text}`;
  // A reference's target is checked at its definition.
  const resolved = link.kind === 'reference' ? undefined : resolveTarget(pagePath, link.target);
  if (!resolved) return undefined;
  if (!files.has(resolved.file)) return `no such file: ${link.target}`;
  if (resolved.anchor && !anchors.get(resolved.file)?.has(resolved.anchor)) return `no such anchor: ${link.target}`;
  return undefined;
}

if (pages.length === 0) {
  console.error('usage: node check-links.mjs FOLDER, where FOLDER contains Markdown pages');
  process.exitCode = 2;
}
for (const { path, text } of pages) {
  for (const link of linksOf(text)) {
    const problem = problemOf(path, link);
    if (problem) {
      console.log(`${path}:${text.slice(0, link.start).split('\n').length}: ${problem}`);
      process.exitCode = 1;
    }
  }
}
