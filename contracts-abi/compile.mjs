// Compiles both builds of the contracts, one thread each, to NAME.abi and NAME.bin under target/solidity. Any warning in our own
// sources is an error. target/solidity/evm gets each build's standard JSON input, and a description of its code.
//
// That takes over a minute, so the result is committed as compiled.json.br, with a hash of all that went into it:
//   node compile.mjs           unpacks it if the hash matches, and compiles otherwise
//   node compile.mjs --save    compiles, and rewrites it
//   node compile.mjs --check   compiles, and fails unless it is the same; writes nothing
// To compile, it uses cached-solc.cjs, which keeps the compiler's output for an unchanged input.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { brotliCompressSync, brotliDecompressSync, gunzipSync, gzipSync } from 'node:zlib';
import { folders, sourceFor } from './builds.cjs';
import cachedSolc from './cached-solc.cjs';
import { describeCode, outputSelection, withImports } from './describe.mjs';

const home = import.meta.dirname;
const sourceDirectory = path.join(home, 'src/main/solidity');
const target = path.join(home, 'target/solidity');
const savedFile = path.join(home, 'compiled.json.br');

const settings = {
  viaIR: true,
  optimizer: { enabled: true, runs: 10_000 },
  metadata: { bytecodeHash: 'none', appendCBOR: false },
  outputSelection,
};

/** EIP-170: longer code can't be deployed. */
const deployedBytesMax = 24_576;

function readSources(evmVersion) {
  // The mock is shipped as source alone.
  const isBuilt = (name) => name.endsWith('.sol') && !name.startsWith(path.join('app', 'testing'));
  const files = fs.readdirSync(sourceDirectory, { recursive: true }).filter(isBuilt);
  const read = (name) => sourceFor(evmVersion, fs.readFileSync(path.join(sourceDirectory, name), 'utf8'));
  return Object.fromEntries(files.sort().map((name) => [name, { content: read(name) }]));
}

function readImport(name) {
  const file = path.join(home, 'node_modules', name);
  return fs.existsSync(file) ? { contents: fs.readFileSync(file, 'utf8') } : { error: `${name} is not there: run npm ci` };
}

/** Our own contracts, by name, with the compiler's input and the description of their code. */
function compile(evmVersion) {
  const solc = createRequire(import.meta.url)('solc');
  const sources = readSources(evmVersion);
  const input = { language: 'Solidity', sources: withImports(solc, sources, readImport), settings: { ...settings, evmVersion } };
  const output = JSON.parse(cachedSolc.compile(JSON.stringify(input)));
  const complaints = (output.errors ?? [])
    .filter((complaint) => complaint.severity === 'error' || complaint.sourceLocation?.file in sources)
    .map((complaint) => complaint.formattedMessage);
  if (complaints.length > 0) throw new Error(`${evmVersion} build:\n${complaints.join('\n')}`);
  const contracts = Object.assign({}, ...Object.keys(sources).map((file) => output.contracts[file]));
  return { contracts, input, code: describeCode(solc, output, Object.keys(sources)) };
}

/** Hashes the sources, the settings, the pinned compiler and libraries, and the script that describes the code. */
function hashInputs() {
  const sources = Object.keys(folders).map(readSources);
  const { dependencies } = JSON.parse(fs.readFileSync(path.join(home, 'package.json'), 'utf8'));
  const script = fs.readFileSync(path.join(home, 'describe.mjs'), 'utf8');
  return createHash('sha256').update(JSON.stringify([sources, settings, dependencies, script])).digest('hex');
}

async function build(evmVersion) {
  const [built] = await once(new Worker(import.meta.filename, { workerData: evmVersion }), 'message');
  for (const [name, { evm }] of Object.entries(built.contracts)) {
    const bytes = evm.deployedBytecode.object.length / 2;
    assert(bytes <= deployedBytesMax, `${name} has ${bytes} bytes of ${evmVersion} code, ${deployedBytesMax} can be deployed`);
  }
  return built;
}

/** The contents of all files under target/solidity, by path, before compression. */
async function buildAll() {
  const builds = await Promise.all(Object.keys(folders).map(build));
  const [current, older] = builds.map(({ contracts }) => contracts);
  // Nodes use one set of wrappers for both builds, and read the Inbox's storage by slot (InboxSlots).
  for (const name of Object.keys(current)) assert.deepEqual(older[name].abi, current[name].abi);
  const { storage } = current.Inbox.storageLayout;
  assert.deepEqual(older.Inbox.storageLayout.storage.slice(0, storage.length), storage);
  const files = {};
  for (const [i, [evmVersion, folder]] of Object.entries(folders).entries()) {
    files[`evm/${evmVersion}.input.json.gz`] = JSON.stringify(builds[i].input);
    files[`evm/${evmVersion}.code.json.gz`] = JSON.stringify(builds[i].code);
    for (const [name, { abi, evm }] of Object.entries(builds[i].contracts)) {
      files[`${folder}/${name}.abi`] = JSON.stringify(abi);
      files[`${folder}/${name}.bin`] = evm.bytecode.object;
    }
  }
  return files;
}

/** The creation code of past releases, as evm-RELEASE/BUILD/NAME.bin, for Forge tests, which cannot decompress it. */
function releasedFiles() {
  const folder = path.join(home, 'src/main/resources/dev/mallard/contracts');
  const suffix = '.code.json.gz';
  const files = {};
  for (const file of fs.readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(suffix))) {
    const { contracts } = JSON.parse(gunzipSync(fs.readFileSync(path.join(folder, file))));
    for (const [name, { creation }] of Object.entries(contracts)) files[`${file.slice(0, -suffix.length)}/${name}.bin`] = creation;
  }
  return files;
}

async function main(mode) {
  assert([undefined, '--save', '--check'].includes(mode), 'usage: node compile.mjs [--save | --check]');
  if (mode !== '--check') fs.rmSync(target, { recursive: true, force: true });
  const inputs = hashInputs();
  const saved = fs.existsSync(savedFile) ? brotliDecompressSync(fs.readFileSync(savedFile)).toString() : '{}';
  const unpacked = JSON.parse(saved);
  const files = !mode && unpacked.inputs === inputs ? unpacked.files : await buildAll();
  const fresh = JSON.stringify({ inputs, files });
  if (mode === '--save') fs.writeFileSync(savedFile, brotliCompressSync(fresh));
  assert(mode !== '--check' || fresh === saved, 'compiled.json.br is stale: run `node compile.mjs --save` in contracts-abi');
  if (mode === '--check') return;
  for (const [file, content] of Object.entries({ ...files, ...releasedFiles() })) {
    fs.mkdirSync(path.dirname(path.join(target, file)), { recursive: true });
    fs.writeFileSync(path.join(target, file), file.endsWith('.gz') ? gzipSync(content) : content);
  }
  // For Maven: everything is there.
  fs.writeFileSync(path.join(target, 'compiled'), '');
}

if (isMainThread) await main(process.argv[2]);
else parentPort.postMessage(compile(workerData));
