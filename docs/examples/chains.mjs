// What the examples share: two chains of a bridge, an account that pays there, and contracts that are deployed and heard.
// @ts-nocheck: ethers is installed in the dapp's folder, not beside this file.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { concat, Contract, ContractFactory, HDNodeWallet, Interface, JsonRpcProvider, NonceManager, toBeArray } from 'ethers';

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
  if (files.length !== 2 || files.includes('')) refuse('name the files of two chains, as in .mallard/testnet/chain-*');
  const [first, second] = files.map(readChainFile);
  if (first.id === second.id) refuse(`both files describe chain ${first.id}: name the files of two chains`);
  if (!process.env.PHRASE) console.warn('paying from an account whose key everybody knows: set PHRASE on a real chain');
  return Promise.all([Chain.open(first), Chain.open(second)]);
}

/** Ends the script after a wrong argument. */
function refuse(reason) {
  console.error(reason);
  process.exit(2);
}

/**
 * Returns the keys and values of an EVM chain's file.
 * @returns {Record<string, string>}
 */
function readChainFile(file) {
  if (!fs.statSync(file, { throwIfNoEntry: false })?.isFile()) refuse(`there is no file ${file}`);
  const lines = fs.readFileSync(file, 'utf8').matchAll(/^([a-z-]+) = "?([^"\r\n]*)"?$/gm);
  const fields = Object.fromEntries([...lines].map(([, key, value]) => [key, value]));
  const missing = ['id', 'rpc', 'outbox', 'inbox', 'bridge'].find((key) => !fields[key]);
  if (missing) refuse(`${file} is not the chain file of an EVM chain: it has no ${missing}`);
  return fields;
}

/**
 * Decodes revert data with the errors of a compiled contract and of the bridge. Unknown data is returned as it is.
 * @returns {string}
 */
export function explain(data, { abi }) {
  const errors = new Interface([...abi, ...require('mallard-contracts/abi/errors.json')]);
  try {
    const error = errors.parseError(data);
    return error ? `${error.name}(${error.args})` : data;
  } catch {
    return data; // The bridge cuts a long reason short.
  }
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
  static async open({ id, rpc, outbox, inbox, bridge, gateway }) {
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

  /**
   * Waits until a transaction is mined, and returns the ID and index of the first message that it sent.
   * @returns {Promise<{ id: string, index: bigint }>}
   */
  async messageOf(transaction) {
    const { logs } = await transaction.wait();
    const sent = logs
      .filter(({ address }) => address.toLowerCase() === this.outbox.target.toLowerCase())
      .map((found) => this.outbox.interface.parseLog(found))
      .find((event) => event?.name === 'Sent');
    if (!sent) throw new Error(`transaction ${transaction.hash} sent no message`);
    const { destination, index } = sent.args;
    return { id: `${this.id}-${destination}-${index}`, index };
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
