// Prints the contracts' syntax trees in crytic-compile's export format, which Slither reads. Slither's own compilation would
// download a compiler and generate bytecode, which takes minutes and which no detector needs.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

/** @typedef {{ severity: string, formattedMessage: string }} Complaint */
/** @typedef {Record<string, { abi: unknown }>} Contracts */

const home = path.join(import.meta.dirname, '../../../contracts-abi');
const solc = createRequire(path.join(home, 'package.json'))('solc');

/** @param {string} file relative to contracts-abi */
const read = (file) => fs.readFileSync(path.join(home, file), 'utf8');

const files = fs
  .readdirSync(path.join(home, 'src/main/solidity'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.sol') && !name.includes('testing/'))
  .map((name) => `src/main/solidity/${name}`)
  .sort();
const input = {
  language: 'Solidity',
  sources: Object.fromEntries(files.map((file) => [file, { content: read(file) }])),
  settings: {
    evmVersion: 'prague',
    remappings: ['@openzeppelin/=node_modules/@openzeppelin/'],
    outputSelection: { '*': { '': ['ast'], '*': ['abi'] } },
  },
};
/** @type {{ errors?: Complaint[], sources: Record<string, { ast: unknown }>, contracts: Record<string, Contracts> }} */
const output = JSON.parse(
  solc.compile(JSON.stringify(input), { import: (/** @type {string} */ file) => ({ contents: read(file) }) }),
);
const errors = (output.errors ?? []).filter((complaint) => complaint.severity === 'error');
if (errors.length > 0) throw new Error(errors.map((complaint) => complaint.formattedMessage).join('\n'));

/** @param {string} file */
const namesOf = (file) => ({ absolute: path.join(home, file), used: file, short: file, relative: file });

/** @param {string} file */
function contractsOf(file) {
  const common = { bin: '', 'bin-runtime': '', srcmap: '', 'srcmap-runtime': '', libraries: {}, filenames: namesOf(file) };
  return Object.fromEntries(
    Object.entries(output.contracts[file] ?? {}).map(([name, { abi }]) => [
      name,
      { ...common, abi, is_dependency: !files.includes(file) },
    ]),
  );
}

const unit = {
  compiler: { compiler: 'solc', version: solc.version().split('+')[0], optimized: true },
  filenames: Object.keys(output.sources).map(namesOf),
  source_units: Object.fromEntries(
    Object.entries(output.sources).map(([file, { ast }]) => [file, { ast, contracts: contractsOf(file) }]),
  ),
};
const solcPlatform = 1;
const exported = { compilation_units: { contracts: unit }, working_dir: home, type: solcPlatform, crytic_version: '0.0.2' };
process.stdout.write(JSON.stringify(exported));
