// Loads Hyperlane's classes, and connects to the chains. The process's first argument is HyperlaneBridge.Setup as JSON.
import { pathToFileURL } from 'node:url';
import { confineTo } from './confine.mjs';

/** Ethers polls every 4 s by default, which would dominate the latency. */
export const POLL_MILLIS = 100;

/** Fixed values save the estimates. The tip is the one that Mallard's nodes pay, and above that of the transfers. */
export const transactionOverrides = { type: 2, gasLimit: 200_000, maxFeePerGas: 100e9, maxPriorityFeePerGas: 1e9 };

/**
 * @type {{installation: string, ownerKey: string, relayerKey: string, recipient: string,
 *   chains: {id: number, url: string}[]}}
 */
export const setup = JSON.parse(process.argv[2]);

confineTo(setup.chains.map((chain) => chain.url));
process.env.LOG_LEVEL = 'warn';
const bundle = pathToFileURL(`${setup.installation}/node_modules/@hyperlane-xyz/cli/bundle/library.js`);
const { default: load } = await import(bundle.href);

/**
 * Finds a class by its own name, because the bundle shortens the names of exports.
 * @param {number} id the module's number in the pinned bundle
 * @param {string} name
 */
async function classOf(id, name) {
  const found = Object.values(await load(id)).find((value) => value?.name === name);
  if (!found) throw new Error(`module ${id} of Hyperlane's bundle has no ${name}`);
  return found;
}

export const MultiProvider = await classOf(40865, 'MultiProvider');
export const HyperlaneCore = await classOf(71598, 'HyperlaneCore');
export const HyperlaneRelayer = await classOf(35649, 'HyperlaneRelayer');
export const Wallet = await classOf(75594, 'Wallet');
const BatchProvider = await classOf(97543, 'JsonRpcBatchProvider');

/** The validators of the multisig module, in the order of their addresses. Their keys are the numbers 1 to 4. */
export const validators = [1, 2, 3, 4]
  .map((key) => new Wallet(`0x${String(key).padStart(64, '0')}`))
  .sort((left, right) => (BigInt(left.address) < BigInt(right.address) ? -1 : 1));
export const THRESHOLD = 3;

/** @param {string} contract */
export const factoryOf = (contract) => classOf(50750, `${contract}__factory`);

export const chains = setup.chains.map(({ id, url }) => {
  const name = `local${id}`;
  const provider = new BatchProvider(url, { chainId: id, name });
  // Otherwise ethers asks for the chain id before each request.
  provider.detectNetwork = async () => provider.network;
  provider.pollingInterval = POLL_MILLIS;
  return { id, url, name, provider };
});
