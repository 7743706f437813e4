// Signs each message as three of the four validators would, and delivers it. Creates READY_FILE once it has started.
// Hyperlane's TypeScript relayer cannot do that here, because it reads signatures only from cloud storage.
// Usage: node multisig.mjs SETUP REGISTRY_FILE READY_FILE SOURCE_INDEX
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { POLL_MILLIS, THRESHOLD, Wallet, chains, factoryOf, setup, transactionOverrides, validators } from './library.mjs';

const [registryFile, readyFile, sourceIndex] = process.argv.slice(3);
const registry = JSON.parse(readFileSync(registryFile, 'utf8'));
const [from, to] = [Number(sourceIndex), 1 - Number(sourceIndex)];
const { id, provider } = chains[from];

const Mailbox = await factoryOf('Mailbox');
const source = Mailbox.connect(registry[from].mailbox, provider);
const destination = Mailbox.connect(registry[to].mailbox, new Wallet(setup.relayerKey, chains[to].provider));
const tree = (await factoryOf('MerkleTreeHook')).connect(await source.requiredHook(), provider);

/**
 * @param {string | number} value a number, or hex with its prefix
 * @param {number} bytes
 */
const hex = (value, bytes) => BigInt(value).toString(16).padStart(2 * bytes, '0');

/** @param {string} data hex without a prefix */
const keccak = (data) => provider.send('web3_sha3', [`0x${data}`]);

/**
 * Returns the metadata of a MessageIdMultisigIsm: the tree, a checkpoint, and its signatures in the validators' order.
 * @param {string} message
 * @param {number} block
 */
async function metadataOf(message, block) {
  const [root, index] = await tree.latestCheckpoint({ blockTag: block });
  const checkpoint = hex(root, 32) + hex(index, 4);
  const domain = await keccak(hex(id, 4) + hex(tree.address, 32) + Buffer.from('HYPERLANE').toString('hex'));
  const digest = await keccak(hex(domain, 32) + checkpoint + hex(await keccak(message.slice(2)), 32));
  const signatures = await Promise.all(
    validators.slice(0, THRESHOLD).map((validator) => validator.signMessage(Buffer.from(digest.slice(2), 'hex'))),
  );
  return `0x${hex(tree.address, 32)}${checkpoint}${signatures.map((signature) => signature.slice(2)).join('')}`;
}

let nonce = await destination.signer.getTransactionCount();
writeFileSync(readyFile, '');
for (let next = 0; ; await sleep(POLL_MILLIS)) {
  const newest = Number(await provider.send('eth_blockNumber', []));
  for (; next <= newest; next++) {
    for (const { args } of await source.queryFilter(source.filters.Dispatch(), next, next)) {
      const overrides = { ...transactionOverrides, gasLimit: 400_000, nonce: nonce++ };
      await destination.process(await metadataOf(args.message, next), args.message, overrides);
    }
  }
}
