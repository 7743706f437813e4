// Compiles a contract with one deliberate fault, to show that a check or a campaign finds it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

const home = path.join(import.meta.dirname, '../../../contracts-abi');
const sourceFolder = path.join(home, 'src/main/solidity');

/**
 * @param {string} main the contract's file, which has its name
 * @param {{ file: string, from: string, to: string }} mutant a text that a file has once, and its replacement
 * @returns {string} the creation code for Prague, in hexadecimal
 */
export function compileMutant(main, { file, from, to }) {
  /** @param {string} name */
  const read = (name) => {
    const source = fs.readFileSync(path.join(name.startsWith('@') ? path.join(home, 'node_modules') : sourceFolder, name), 'utf8');
    return name === file ? source.replace(from, to) : source;
  };
  assert.equal(fs.readFileSync(path.join(sourceFolder, file), 'utf8').split(from).length, 2, `${file} must have once: ${from}`);
  const contract = path.basename(main, '.sol');
  const outputSelection = { [main]: { [contract]: ['evm.bytecode.object'] } };
  const settings = { viaIR: true, optimizer: { enabled: true }, evmVersion: 'prague', outputSelection };
  const input = JSON.stringify({ language: 'Solidity', sources: { [main]: { content: read(main) } }, settings });
  const solc = createRequire(path.join(home, 'package.json'))('solc');
  const output = JSON.parse(solc.compile(input, { import: (/** @type {string} */ name) => ({ contents: read(name) }) }));
  assert(output.contracts?.[main], JSON.stringify(output.errors, null, 2));
  return output.contracts[main][contract].evm.bytecode.object;
}
