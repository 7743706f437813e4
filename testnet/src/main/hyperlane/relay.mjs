// Runs Hyperlane's TypeScript relayer, and creates READY_FILE once it has started.
// Usage: node relay.mjs SETUP REGISTRY_FILE READY_FILE (serial | latest SOURCE_INDEX | finalized SOURCE_INDEX)
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { HyperlaneCore, HyperlaneRelayer, MultiProvider, POLL_MILLIS, Wallet, chains, setup, transactionOverrides } from './library.mjs';

/** More deliveries than fit into a block. */
const IN_FLIGHT_MAX = 500;

const [registryFile, readyFile, mode, sourceIndex] = process.argv.slice(3);
const registry = JSON.parse(readFileSync(registryFile, 'utf8'));

const multiProvider = new MultiProvider({});
for (const { id, url, name, provider } of chains) {
  multiProvider.addChain({
    name,
    chainId: id,
    domainId: id,
    protocol: 'ethereum',
    rpcUrls: [{ http: url }],
    transactionOverrides,
  });
  multiProvider.setSigner(name, new Wallet(setup.relayerKey, provider));
}
const mailboxes = chains.map(({ name }, side) => [name, { mailbox: registry[side].mailbox }]);
const core = HyperlaneCore.fromAddressesMap(Object.fromEntries(mailboxes), multiProvider);
const relayer = new HyperlaneRelayer({ core });

/**
 * Counts nonces locally, so that concurrent deliveries do not get the same one.
 * @param {string} chain
 */
async function countNonces(chain) {
  const signer = multiProvider.getSigner(chain);
  const send = signer.sendTransaction.bind(signer);
  let nonce = await signer.getTransactionCount();
  signer.sendTransaction = (/** @type {object} */ transaction) => send({ ...transaction, nonce: nonce++ });
}

/**
 * Replaces the relayer's own loop, which waits for each delivery's receipt before it takes the next message.
 * A delivery that fails ends the process, and so fails the round.
 * @param {typeof chains[0]} source
 * @param {string} tag the newest block to relay from
 */
async function relayConcurrently({ name, provider }, tag) {
  const { mailbox } = core.getContracts(name);
  const inFlight = new Set();
  for (let next = 0; ; await sleep(POLL_MILLIS)) {
    const newest = Number((await provider.send('eth_getBlockByNumber', [tag, false])).number);
    for (; next <= newest; next++) {
      for (const log of await provider.getLogs({ ...mailbox.filters.DispatchId(), fromBlock: next, toBlock: next })) {
        while (inFlight.size >= IN_FLIGHT_MAX) await sleep(POLL_MILLIS);
        inFlight.add(log);
        provider
          .getTransactionReceipt(log.transactionHash)
          .then((/** @type {object} */ receipt) => relayer.relayMessage(receipt))
          .then(() => inFlight.delete(log));
      }
    }
  }
}

if (mode === 'serial') {
  relayer.start();
  // The relayer does not look back, so it must have polled both chains before the first transfer.
  await Promise.all(chains.map(({ provider }) => new Promise((polled) => provider.once('block', polled))));
  writeFileSync(readyFile, '');
} else {
  await countNonces(chains[1 - Number(sourceIndex)].name);
  writeFileSync(readyFile, '');
  await relayConcurrently(chains[Number(sourceIndex)], mode);
}
