// Fails unless the changelog names everything that has left a documented interface since the last release.
// Run it in the repository's root. .ci/config/README.md describes the rules.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { parse } from 'yaml';

/** @typedef {[owner: string, member?: string, detail?: string]} Item The changelog need not repeat the detail. */
/** @typedef {(root: string) => Iterable<Item>} Reader */

/** @type {(root: string, file: string) => string} */
const read = (root, file) => fs.readFileSync(path.join(root, file), 'utf8');
/** @type {(root: string, ...patterns: string[]) => string[]} */
const find = (root, ...patterns) => fs.globSync(patterns, { cwd: root, exclude: ['**/internal', '**/target'] });
/** @type {(text: string, pattern: RegExp) => string[]} */
const captures = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);
/** @type {(owner: string, members: string[], detail?: string) => Item[]} */
const withMembers = (owner, members, detail) => ['', ...members].map((member) => [owner, member, detail]);

/** @type {Reader} */
function* commands(root) {
  const page = read(root, 'docs/reference/CLI.md');
  for (const [, name, usage] of page.matchAll(/^## mallard (.+)\n+```text\n(Usage: .*(?:\n {7}.*)*)/gm)) {
    yield* withMembers(name, captures(usage, /(--[\w-]+)/g));
  }
  for (const alias of captures(page, /^ {2}[a-z][\w-]*, ([\w-]+) {2}/gm)) yield [alias];
  for (const code of captures(page, /^\| (\d+) \|/gm)) yield [code, '', 'exit code'];
}

/** @type {Reader} */
const settings = (root) => captures(read(root, 'docs/reference/CONFIGURATION.md'), /^\| `(.+?)` \|/gm).map((key) => [key]);

/** @type {Reader} */
function* restApi(root) {
  const api = parse(read(root, 'bridge-node/src/main/resources/dev/mallard/api/openapi.yaml'));
  /** @type {(owner: string, node: any, at: string) => Generator<Item>} */
  function* members(owner, node, at) {
    if (node?.$ref?.includes('/parameters/')) node = api.components.parameters[node.$ref.split('/').pop()];
    if (typeof node !== 'object' || node === null) return;
    const { properties = {}, ...rest } = node;
    const parameter = typeof node.in === 'string' ? [node.name] : [];
    const names = [...parameter, ...Object.keys(properties), ...Object.keys(node.responses ?? {}), ...(node.enum ?? [])];
    for (const name of names) yield [owner, String(name), at];
    for (const [name, schema] of Object.entries(properties)) yield* members(owner, schema, `${at}.${name}`);
    for (const child of Object.values(rest)) yield* members(owner, child, at + parameter.join());
  }
  for (const [owner, node] of Object.entries({ ...api.paths, ...api.components.schemas })) {
    yield* [/** @type {Item} */ ([owner]), ...members(owner, node, '')];
  }
}

/** @type {Reader} */
function* metrics(root) {
  for (const file of find(root, 'bridge-node/src/main/java/**/*.java')) {
    for (const name of captures(read(root, file), /"(mallard_\w+)"/g)) yield [name];
  }
}

/** @type {Reader} */
function* abis(root) {
  const { files } = JSON.parse(brotliDecompressSync(fs.readFileSync(path.join(root, 'contracts-abi/compiled.json.br'))).toString());
  /** @type {(values?: { type: string, components?: any[] }[]) => string} */
  const types = (values = []) => `(${values.map(({ type, components }) => type.replace('tuple', types(components)))})`;
  for (const file of find(root, 'contracts-abi/src/main/solidity/**/*.sol')) {
    const contract = path.basename(file, '.sol');
    // Users see the contracts that are deployed, and those that applications inherit from.
    const abi = files[`./${contract}.bin`] || file.includes('/app/') ? files[`./${contract}.abi`] : undefined;
    if (!abi?.includes('"function"')) continue;
    yield [contract];
    for (const { type, name = type, inputs, outputs } of JSON.parse(abi)) yield [contract, name, `${type} ${types(inputs)} ${types(outputs)}`];
  }
  for (const file of find(root, 'contracts-abi/src/main/resources/dev/mallard/contracts/algorand/*.arc56.json')) {
    const { name: application, methods } = JSON.parse(read(root, file));
    for (const { name, args, returns } of methods) yield [application, name, `Algorand ${types(args)} ${returns.type}`];
  }
}

/** @type {Reader} */
function* javaTypes(root) {
  for (const file of find(root, '{stake-registry,chain-connectors,bridge-node/picsou}/src/{main,testFixtures}/java/**/*.java')) {
    const name = path.basename(file, '.java');
    const source = read(root, file).replace(/\/\*[^]*?\*\//g, '');
    if (!documented.has(name) || !/^public /m.test(source)) continue;
    const visible = /^public (\S+ )?interface/m.test(source) ? ' {2}(?![ @}]|private)| +public ' : ' +(?:public|protected) ';
    const members = captures(source, new RegExp(`^(?:${visible})[^=(;{]*?(\\w+)(?:\\(| =| {| extends| implements)`, 'gm'));
    const components = captures(captures(source, /^public record ([^{]*)/gm).join(), /[\w>\]] ([a-z]\w*)[,)]/g);
    yield* withMembers(name, [...members, ...components], captures(source, /^package (.*);/gm)[0]);
  }
}

const [, version, commit] = read('.', 'docs/operate/UPGRADING.md').match(/^\| \[([\d.]+)\].*? \| `(\w+)` \|/m) ?? assert.fail('UPGRADING.md lists no release');
using release = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'mallard-release-'));
execFileSync('tar', ['-xC', release.path], { input: execFileSync('git', ['archive', commit], { maxBuffer: 2 ** 30 }) });
const manual = find(release.path, 'docs/{integrate,tutorials,examples}/**/*.{md,java}', '{chain-connectors,bridge-node/picsou}/examples/**/*.java');
const documented = new Set(manual.flatMap((file) => captures(read(release.path, file), /\b([A-Z]\w+)/g)));

const entries = read('.', 'CHANGELOG.md').split(`\n## ${version}`)[0].split(/\n(?=\n|- )/).map((entry) => captures(entry.replace(/\s+/g, ' '), /`(.+?)`/g).join('`'));
/** @type {(entry: string, name: string) => boolean} */
const mentions = (entry, name) => !name || new RegExp(`(?<![\\w/-])${RegExp.escape(name)}(?![\\w/-])`).test(entry);

for (const reader of [commands, settings, restApi, metrics, abis, javaTypes]) {
  const [released, current] = [[...reader(release.path)], [...reader('.')]];
  assert(released.length > 0, `${reader.name} finds nothing in release ${version}`);
  const kept = new Set(current.map(String));
  const removed = released.filter((item) => !kept.has(String(item)));
  const goneOwners = new Set(removed.filter(([, member]) => !member).map(([owner]) => owner));
  for (const [owner, member = '', detail = ''] of removed) {
    if ((member && goneOwners.has(owner)) || entries.some((entry) => mentions(entry, owner) && mentions(entry, member))) continue;
    console.error(`CHANGELOG.md must name what has been removed since ${version}: \`${owner}\`${member && ` \`${member}\``} ${detail}`.trim());
    process.exitCode = 1;
  }
}
