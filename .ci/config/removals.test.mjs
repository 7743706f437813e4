// Runs removals.mjs in a small repository, from which each test removes one thing.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { brotliCompressSync } from 'node:zlib';

const CLI = 'docs/reference/CLI.md';
const SETTINGS = 'docs/reference/CONFIGURATION.md';
const API = 'bridge-node/src/main/resources/dev/mallard/api/openapi.yaml';
const METRICS = 'bridge-node/src/main/java/Metrics.java';
const ABIS = 'contracts-abi/compiled.json.br';
const ALGORAND = 'contracts-abi/src/main/resources/dev/mallard/contracts/algorand/Inbox.arc56.json';
const LEDGER = 'chain-connectors/src/main/java/Ledger.java';
const HELPER = 'chain-connectors/src/main/java/Helper.java';

/** @type {Record<string, string>} */
const RELEASE = {
  [CLI]: '| 69 | No verdict. |\n## mallard key new\n\n```text\nUsage: mallard key new [--json]\n          [--yes] [--yes-all]\n```\n' +
    '## mallard claim\n\n```text\nUsage: mallard claim [--yes]\n```\n',
  [SETTINGS]: '| `net.port` | 1 |\n| `api.port` | 2 |\n',
  [API]: `
paths:
  /v1/a: { get: { parameters: [{ $ref: '#/components/parameters/Limit' }] } }
  /v1/b: { get: { parameters: [{ name: limit, in: query }] } }
components:
  parameters: { Limit: { name: limit, in: query } }
  schemas:
    Quote: { properties: { fee: { type: string }, state: { enum: [open, paid] } } }
    Message: { properties: { fee: { type: integer } } }`,
  [METRICS]: 'gauge("mallard_ready"); gauge("mallard_epoch");',
  [ABIS]: JSON.stringify({
    Pool: [{ type: 'function', name: 'quote', inputs: [{ type: 'uint64' }] }],
    Route: [{ type: 'function', name: 'quote', inputs: [] }],
  }),
  'contracts-abi/src/main/solidity/app/Pool.sol': '',
  'contracts-abi/src/main/solidity/app/Route.sol': '',
  [ALGORAND]: JSON.stringify({ name: 'Inbox', methods: [{ name: 'retry', args: [], returns: { type: 'void' } }] }),
  [LEDGER]: 'package a;\npublic interface Ledger {\n  long newest();\n}\n',
  [HELPER]: 'package a;\npublic final class Helper {\n  public void help() {}\n}\n',
  'docs/integrate/CONNECTORS.md': 'Implement `Ledger`.',
};

const folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'mallard-removals-'));
after(() => folder.remove());

/** @param {Record<string, string>} files */
function write(files) {
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder.path, file)), { recursive: true });
    fs.writeFileSync(path.join(folder.path, file), file === ABIS ? compiled(text) : text);
  }
}

/** @param {string} abis */
function compiled(abis) {
  const files = Object.entries(JSON.parse(abis)).map(([name, abi]) => [`./${name}.abi`, JSON.stringify(abi)]);
  return brotliCompressSync(JSON.stringify({ files: Object.fromEntries(files) }));
}

/** @param {string[]} args */
const git = (...args) => execFileSync('git', args, { cwd: folder.path, encoding: 'utf8' }).trim();

write(RELEASE);
git('init', '--quiet');
git('add', '.');
git('-c', 'user.name=Test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false', 'commit', '--quiet', '--message=Release');
write({ 'docs/operate/UPGRADING.md': `| [1.0.0](#from-100) | \`${git('rev-parse', 'HEAD')}\` |\n` });

/** @type {(changed: Record<string, string>, unreleased: string, released?: string) => { status: number | null, stderr: string }} */
function check(changed, unreleased, released = '') {
  write({ ...RELEASE, ...changed, 'CHANGELOG.md': `# Changelog\n\n## 1.1.0\n\n${unreleased}\n\n## 1.0.0, 2027-01-01\n\n${released}\n` });
  return spawnSync(process.execPath, [path.join(import.meta.dirname, 'removals.mjs')], { cwd: folder.path, encoding: 'utf8' });
}

for (const [what, file, before, replacement, names] of [
  ['a command, with its options', CLI, '## mallard claim', '', '`claim`'],
  ['an option that another command keeps', CLI, '[--yes] ', '', '`key new` `--yes`'],
  ['an exit code', CLI, '| 69 |', '', '`69`'],
  ['a setting', SETTINGS, '`net.port`', '', '`net.port`'],
  ['a REST path', API, '/v1/b', '/v1/c', '`/v1/b`'],
  ['a shared parameter of one path', API, "{ $ref: '#/components/parameters/Limit' }", '', '`/v1/a` `limit`'],
  ['a field that another schema keeps', API, 'fee: { type: string },', '', '`Quote` `fee`'],
  ['a value of an enum', API, ', paid', '', '`Quote` `paid`'],
  ['a metric', METRICS, '"mallard_epoch"', '', '`mallard_epoch`'],
  ['a function that another contract keeps', ABIS, 'quote', 'price', '`Pool` `quote`'],
  ["a function's signature", ABIS, 'uint64', 'uint256', '`Pool` `quote`'],
  ['an Algorand method', ALGORAND, 'retry', 'repeat', '`Inbox` `retry`'],
  ["a Java type's package", LEDGER, 'package a', 'package b', '`Ledger`'],
  ['a Java method', LEDGER, 'long newest();', '', '`Ledger` `newest`'],
]) {
  test(`the removal of ${what} must be named`, () => {
    const changed = { [file]: RELEASE[file].replace(before, replacement) };
    const { status, stderr } = check(changed, '', `- ${names}`);
    assert.equal(status, 1);
    assert.deepEqual(stderr.match(/`.*`/g), [names]);
    assert.equal(check(changed, `- Removed ${names}.`).status, 0);
  });
}

test('an option must be named in full, in one entry with its command', () => {
  const changed = { [CLI]: RELEASE[CLI].replace('[--yes] ', '') };
  assert.equal(check(changed, '- `key new` is faster.\n- `claim --yes` is faster.').status, 1);
  assert.equal(check(changed, '- `key new --yes-all` is faster.').status, 1);
  assert.equal(check(changed, '- `mallard key\n  new --yes` is removed.').status, 0);
});

test('additions and undocumented Java types need no entry', () => {
  assert.equal(check({ [HELPER]: '', [SETTINGS]: `${RELEASE[SETTINGS]}| \`net.host\` | 3 |\n` }, '').status, 0);
});
