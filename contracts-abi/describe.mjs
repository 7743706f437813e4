// Describes a build for the Java class ContractBuild, which recognizes deployed code and exports its sources.
import assert from 'node:assert/strict';

/**
 * @typedef {{ version(): string, compile(input: string, callbacks: object): string }} Solc
 * @typedef {{ id: number, name: string, contractKind?: string, abstract?: boolean, nodes?: AstNode[] }} AstNode
 * @typedef {{ object: string, immutableReferences: Record<string, { start: number }[]> }} Runtime
 * @typedef {{ evm: { bytecode: { object: string }, deployedBytecode: Runtime } }} Contract
 * @typedef {{ sources: Record<string, { ast: { nodes: AstNode[] } }>, contracts: Record<string, Record<string, Contract>> }} Output
 */

/** The compiler output that compile.mjs and describeCode need. */
export const outputSelection = {
  '*': {
    '': ['ast'],
    '*': ['abi', 'storageLayout', 'evm.bytecode.object', 'evm.deployedBytecode.object', 'evm.deployedBytecode.immutableReferences'],
  },
};

/**
 * Returns the sources with all that they import: a block explorer has no node_modules.
 * @param {Solc} solc
 * @param {Record<string, { content: string }>} sources
 * @param {(name: string) => { contents?: string }} readImport
 */
export function withImports(solc, sources, readImport) {
  const all = { ...sources };
  const record = (/** @type {string} */ name) => {
    const file = readImport(name);
    if (file.contents !== undefined) all[name] = { content: file.contents };
    return file;
  };
  solc.compile(JSON.stringify({ language: 'Solidity', sources }), { import: record });
  return all;
}

/**
 * Returns the compiler's version and the deployable contracts of the given files. Offsets and lengths count bytes.
 * @param {Solc} solc
 * @param {Output} output
 * @param {string[]} files
 */
export function describeCode(solc, output, files) {
  const members = Object.values(output.sources).flatMap(({ ast }) => ast.nodes.flatMap((node) => node.nodes ?? []));
  const names = new Map(members.map(({ id, name }) => [String(id), name]));
  /** @type {Record<string, object>} */
  const contracts = {};
  for (const file of files) {
    for (const { name } of output.sources[file].ast.nodes.filter((node) => node.contractKind === 'contract' && !node.abstract)) {
      const { bytecode, deployedBytecode } = output.contracts[file][name].evm;
      const runtimeOffset = Buffer.from(bytecode.object, 'hex').indexOf(deployedBytecode.object, 'hex');
      assert(runtimeOffset > 0, `the creation code of ${name} does not contain its runtime code`);
      /** @type {Record<string, number[]>} */
      const immutables = {};
      for (const [id, places] of Object.entries(deployedBytecode.immutableReferences)) {
        const variable = names.get(id);
        assert(variable && !(variable in immutables), `the immutables of ${name} need distinct names`);
        immutables[variable] = places.map(({ start }) => start);
      }
      contracts[name] = { file, creation: bytecode.object, runtimeOffset, runtimeLength: deployedBytecode.object.length / 2, immutables };
    }
  }
  return { compiler: solc.version().replace('.Emscripten.clang', ''), contracts };
}
