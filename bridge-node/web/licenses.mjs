// Collects the licences of the packages in the page, whose notices minification drops.
import fs from 'node:fs';
import path from 'node:path';

const PERMISSIVE = new Set(['0BSD', 'Apache-2.0', 'BSD-3-Clause', 'ISC', 'MIT', 'OFL-1.1', 'Unlicense']);
/** Its manifest says UNLICENSED, but its files are the Unlicense and MIT. */
const MISLABELLED = 'tweetnacl-ts@1.0.3';
/** Does not match the empty modules that esbuild names `(disabled):../node_modules/...`. */
const PACKAGE_FOLDER = /^([^:]*\/)?node_modules\/(@[^/]+\/)?[^/]+/;

/**
 * Returns the notices for source files. Throws if a package's licence is not known to be permissive.
 *
 * @param {string[]} files
 */
export function licensesOf(files) {
  const folders = new Set(files.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []));
  const packagesByText = new Map();
  for (const folder of [...folders].sort()) {
    const read = (/** @type {string} */ name) =>
      fs.readFileSync(path.resolve(import.meta.dirname, folder, name), 'utf8').trim();
    const { name, version, license } = JSON.parse(read('package.json'));
    if (!PERMISSIVE.has(license) && `${name}@${version}` !== MISLABELLED)
      throw new Error(`${name} has the licence ${license}: review it in licenses.mjs`);
    const names = fs.readdirSync(path.resolve(import.meta.dirname, folder)).sort();
    const text = names
      .filter((one) => /^((un)?licen[cs]e|notice)/i.test(one))
      .map(read)
      .join('\n\n');
    // The file prevails: Pera's and Defly's manifests say ISC, and their files Apache-2.0.
    const heading = text ? `${name} ${version}` : `${name} ${version} (${license})`;
    packagesByText.set(text, [...(packagesByText.get(text) ?? []), heading]);
  }
  return [...packagesByText]
    .map(([text, packages]) => `${packages.join('\n')}\n\n${text || 'Published without a licence file.'}\n`)
    .join(`\n${'='.repeat(80)}\n`);
}
