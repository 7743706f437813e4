// Usage: node summary.mjs FOLDER
// Prints mdBook's table of contents for the package's pages: one part for each folder of the manual, in the order of its index.
// Fails if the index omits a page.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { listTree } from '../../../bridge-node/src/main/package/docs/files.mjs';
import { linksOf, resolveTarget } from '../../../bridge-node/src/main/package/docs/markdown.mjs';

const INDEX = 'docs/README.md';
const PARTS = ['Tutorials', 'Operate', 'Integrate', 'Hold', 'Reference', 'Internals'];

const root = process.argv[2];
/** @param {string} path */
const read = (path) => readFileSync(join(root, path), 'utf8');
/** @param {string} path */
const link = (path) => `[${/^# (.+)$/m.exec(read(path))?.[1] ?? path}](${path})`;

const rest = new Set(listTree(root).filter((path) => path.endsWith('.md') && path !== INDEX && path !== 'SUMMARY.md'));
const indexed = linksOf(read(INDEX)).flatMap(({ target }) => resolveTarget(INDEX, target ?? '')?.file ?? []);

/** Returns those of the paths that are not yet listed. @param {string[]} paths */
const take = (paths) => paths.filter((path) => rest.delete(path));

console.log(`# Summary\n\n${link(INDEX)}`);
for (const part of PARTS) {
  console.log(`\n# ${part}\n`);
  for (const path of take(indexed.filter((path) => posix.dirname(path) === `docs/${part.toLowerCase()}`))) {
    console.log(`- ${link(path)}`);
  }
}
console.log('- [Design decisions]()');
for (const path of take([...rest].filter((path) => path.startsWith('docs/adr/')))) console.log(`  - ${link(path)}`);
console.log('\n# The package\n');
for (const path of take([...rest].filter((path) => !path.startsWith('docs/')))) console.log(`- ${link(path)}`);
for (const path of rest) {
  console.error(`${INDEX} does not link to ${path}`);
  process.exitCode = 1;
}
