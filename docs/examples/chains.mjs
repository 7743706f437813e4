// What the examples share: two chains of a bridge, an account that pays there, and contracts that are deployed and heard.
// @ts-nocheck: ethers is installed in the dapp's folder, not beside this file.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { concat, Contract, ContractFactory, HDNodeWallet, JsonRpcProvider, NonceManager, toBeArray } from 'ethers';

const PHRASE = process.env.PHRASE ?? 'test test test test test test test test test test test junk';
const ACCOUNT = "m/44'/60'/0'/0/2";
const PATIENCE_SECONDS = 120;
const require = createRequire(import.meta.url);
const began = Date.now();

/** Says something, and how long the example has run. */
export const log = (text) => console.log(`${text} (${((Date.now() - began) / 1000).toFixed(1)} s)`);

/**
 * The two chains whose files were named.
 * @returns {Promise<any[]>}
 */
export function openChains() {
  const files = process.argv.slice(2);
  if (files.length !== 2) throw new Error('name the files of two chains, as in .mallard/testnet/chain-*');
  if (!process.env.PHRASE) console.warn('paying from an account whose key everybody knows: set PHRASE on a real chain');
  return Promise.all(files.map((file) => Chain.open(file)));
}

/** A contract of this folder; it may import those of installed packages. */
export const compile = (name) => compileAll(`${name}.sol`)[name];

/**
 * The contracts in files of this folder or of installed packages, by name.
 * @returns {Record<string, any>}
 */
export function compileAll(...files) {
  const read = (file) => fs.readFileSync(file.includes('/') ? require.resolve(file) : path.join(import.meta.dirname, file), 'utf8');
  const sources = Object.fromEntries(files.map((file) => [file, { content: read(file) }]));
  const outputSelection = Object.fromEntries(files.map((file) => [file, { '*': ['abi', 'evm.bytecode.object'] }]));
  const input = { language: 'Solidity', sources, settings: { outputSelection } };
  const output = JSON.parse(require('solc').compile(JSON.stringify(input), { import: (file) => ({ contents: read(file) }) }));
  const errors = (output.errors ?? []).filter((found) => found.severity === 'error');
  if (errors.length > 0) throw new Error(errors.map((error) => error.formattedMessage).join('\n'));
  const contracts = files.flatMap((file) => Object.entries(output.contracts[file]));
  return Object.fromEntries(contracts.map(([name, { abi, evm }]) => [name, { abi, bytecode: evm.bytecode.object }]));
}

/** Numbers its transactions. One that was refused never gets a number: without a new start the next one would wait for it. */
class Account extends NonceManager {
  async sendTransaction(transaction) {
    try {
      return await super.sendTransaction(transaction);
    } catch (refused) {
      this.reset();
      throw refused;
    }
  }
}

class Chain {
  static async open(file) {
    const fields = fs.readFileSync(file, 'utf8').matchAll(/^([a-z-]+) = "?([^"\n]*)"?$/gm);
    const { id, rpc, outbox, inbox, bridge, gateway } = Object.fromEntries([...fields].map(([, key, value]) => [key, value]));
    const chain = new Chain();
    chain.id = BigInt(id);
    chain.provider = new JsonRpcProvider(rpc, Number(id), { staticNetwork: true, pollingInterval: 200 });
    chain.wallet = HDNodeWallet.fromPhrase(PHRASE, '', ACCOUNT).connect(chain.provider);
    chain.account = new Account(chain.wallet);
    chain.since = await chain.provider.getBlockNumber();
    // Mallard's contracts on this chain.
    const at = (address, name) => new Contract(address, require(`mallard-contracts/abi/${name}.json`), chain.account);
    chain.outbox = at(outbox, 'Outbox');
    chain.inbox = at(inbox, 'Inbox');
    chain.bridge = at(bridge, 'TokenBridge');
    chain.gateway = gateway && at(gateway, 'Gateway');
    return chain;
  }

  /** An account of this chain as an ERC-7930 address. */
  erc7930(address) {
    const id = toBeArray(this.id);
    return concat(['0x00010000', Uint8Array.of(id.length), id, '0x14', address]);
  }

  async deploy({ abi, bytecode }, ...args) {
    const contract = await new ContractFactory(abi, bytecode, this.account).deploy(...args);
    return contract.waitForDeployment();
  }

  /** Waits for an event of a contract. */
  async hear(contract, event, ...indexed) {
    for (let i = 0; i < 2 * PATIENCE_SECONDS; i++) {
      const [heard] = await contract.queryFilter(contract.filters[event](...indexed), this.since);
      if (heard) return heard.args;
      await sleep(500);
    }
    throw new Error(`no ${event} on chain ${this.id} in ${PATIENCE_SECONDS} s; see \`./mallard status\``);
  }

  close() {
    this.provider.destroy();
  }
}
