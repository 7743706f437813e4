// Compiles both builds of the contracts, one thread each, to NAME.abi and NAME.bin under target/solidity. Any warning in our own
// sources is an error.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { folders, sourceFor } from './builds.cjs';

const home = import.meta.dirname;
const sourceDirectory = path.join(home, 'src/main/solidity');
const target = path.join(home, 'target/solidity');

const settings = {
  viaIR: true,
  optimizer: { enabled: true, runs: 10_000 },
  metadata: { bytecodeHash: 'none', appendCBOR: false },
  outputSelection: { '*': { '*': ['abi', 'storageLayout', 'evm.bytecode.object', 'evm.deployedBytecode.object'] } },
};

/** EIP-170: longer code can't be deployed. */
const deployedBytesMax = 24_576;

function readSources(evmVersion) {
  const files = fs.readdirSync(sourceDirectory, { recursive: true }).filter((name) => name.endsWith('.sol'));
  const read = (name) => sourceFor(evmVersion, fs.readFileSync(path.join(sourceDirectory, name), 'utf8'));
  return Object.fromEntries(files.sort().map((name) => [name, { content: read(name) }]));
}

function readImport(name) {
  const file = path.join(home, 'node_modules', name);
  return fs.existsSync(file) ? { contents: fs.readFileSync(file, 'utf8') } : { error: `${name} is not there: run npm ci` };
}

/** Our own contracts, by name. */
function compile(evmVersion) {
  const solc = createRequire(import.meta.url)('solc');
  const sources = readSources(evmVersion);
  const input = { language: 'Solidity', sources, settings: { ...settings, evmVersion } };
  const output = JSON.parse(solc.compile(JSON.stringify(input), { import: readImport }));
  const complaints = (output.errors ?? [])
    .filter((complaint) => complaint.severity === 'error' || complaint.sourceLocation?.file in sources)
    .map((complaint) => complaint.formattedMessage);
  if (complaints.length > 0) throw new Error(`${evmVersion} build:\n${complaints.join('\n')}`);
  return Object.assign({}, ...Object.keys(sources).map((file) => output.contracts[file]));
}

async function build(evmVersion) {
  const [contracts] = await once(new Worker(import.meta.filename, { workerData: evmVersion }), 'message');
  const folder = path.join(target, folders[evmVersion]);
  fs.mkdirSync(folder, { recursive: true });
  for (const [name, { abi, evm }] of Object.entries(contracts)) {
    const bytes = evm.deployedBytecode.object.length / 2;
    assert(bytes <= deployedBytesMax, `${name} has ${bytes} bytes of ${evmVersion} code, ${deployedBytesMax} can be deployed`);
    fs.writeFileSync(path.join(folder, `${name}.abi`), JSON.stringify(abi));
    fs.writeFileSync(path.join(folder, `${name}.bin`), evm.bytecode.object);
  }
  return contracts;
}

if (isMainThread) {
  fs.rmSync(target, { recursive: true, force: true });
  const [current, older] = await Promise.all(Object.keys(folders).map(build));
  // Nodes use one set of wrappers for both builds, and read the Inbox's storage by slot (InboxSlots).
  for (const name of Object.keys(current)) assert.deepEqual(older[name].abi, current[name].abi);
  assert.deepEqual(older.Inbox.storageLayout, current.Inbox.storageLayout);
  fs.writeFileSync(path.join(target, 'compiled'), '');
} else {
  parentPort.postMessage(compile(workerData));
}
