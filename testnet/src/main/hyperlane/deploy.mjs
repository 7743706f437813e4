// Deploys a Mailbox on both chains, and a warp route for each chain's native token. Writes the addresses to a file.
// Usage: node deploy.mjs SETUP REGISTRY_FILE [multisig]
import { writeFileSync } from 'node:fs';
import { THRESHOLD, Wallet, chains, factoryOf, setup, validators } from './library.mjs';

const MAILBOX_DEFAULT = `0x${'00'.repeat(20)}`;

/** @param {string} address */
const bytes32 = (address) => `0x${address.slice(2).padStart(64, '0')}`;

/** @param {Promise<{wait: () => Promise<unknown>}>} transaction */
const mined = async (transaction) => (await transaction).wait();

/** @typedef {(contract: string, ...args: unknown[]) => Promise<any>} Deploy */

/**
 * Returns the security module, the default hook and the required hook that `hyperlane core init` configures.
 * @param {Deploy} deploy
 * @param {string} mailbox
 * @param {string} owner
 */
async function trusting(deploy, mailbox, owner) {
  const ism = await deploy('TrustedRelayerIsm', mailbox, new Wallet(setup.relayerKey).address);
  const tree = await deploy('MerkleTreeHook', mailbox);
  const fee = await deploy('ProtocolFee', 0, 0, owner, owner);
  return [ism.address, tree.address, fee.address];
}

/**
 * Returns a multisig module, a gas paymaster as the default hook, and the Merkle tree as the required one.
 * @param {Deploy} deploy
 * @param {string} mailbox
 * @param {string} owner
 */
async function verifying(deploy, mailbox, owner) {
  const factory = await deploy('StaticMessageIdMultisigIsmFactory');
  const addresses = validators.map(({ address }) => address);
  await mined(factory.deploy(addresses, THRESHOLD));
  const oracle = await deploy('StorageGasOracle');
  const paymaster = await deploy('InterchainGasPaymaster');
  await mined(paymaster.initialize(owner, owner));
  for (const { id: remoteDomain } of chains) {
    // Both native tokens have the same value, and gas costs 1 gwei.
    await mined(oracle.setRemoteGasData({ remoteDomain, tokenExchangeRate: 1e10, gasPrice: 1e9 }));
    const config = { gasOracle: oracle.address, gasOverhead: 150_000 };
    await mined(paymaster.setDestinationGasConfigs([{ remoteDomain, config }]));
  }
  const tree = await deploy('MerkleTreeHook', mailbox);
  return [await factory.getAddress(addresses, THRESHOLD), paymaster.address, tree.address];
}

/**
 * Deploys the contracts of one chain, without proxies.
 * @param {typeof chains[0]} chain
 */
async function deployOn(chain) {
  const owner = new Wallet(setup.ownerKey, chain.provider);
  const deploy = async (/** @type {string} */ contract, /** @type {unknown[]} */ ...args) => {
    const Factory = await factoryOf(contract);
    return (await new Factory(owner).deploy(...args)).deployed();
  };
  const mailbox = await deploy('Mailbox', chain.id);
  const modules = await (process.argv[4] === 'multisig' ? verifying : trusting)(deploy, mailbox.address, owner.address);
  const native = await deploy('HypNative', 1, 1, mailbox.address);
  const synthetic = await deploy('HypERC20', 18, 1, 1, mailbox.address);
  await mined(mailbox.initialize(owner.address, ...modules));
  await mined(native.initialize(MAILBOX_DEFAULT, MAILBOX_DEFAULT, owner.address));
  await mined(synthetic.initialize(0, 'Ether', 'ETH', MAILBOX_DEFAULT, MAILBOX_DEFAULT, owner.address));
  return { id: chain.id, mailbox, native, synthetic };
}

const sides = await Promise.all(chains.map(deployOn));
const registry = await Promise.all(
  sides.map(async ({ mailbox, native, synthetic }, side) => {
    const other = sides[1 - side];
    await mined(native.enrollRemoteRouter(other.id, bytes32(other.synthetic.address)));
    await mined(synthetic.enrollRemoteRouter(other.id, bytes32(other.native.address)));
    const oneWei = [other.id, bytes32(setup.recipient), 1];
    return {
      mailbox: mailbox.address,
      router: native.address,
      incomingToken: synthetic.address,
      transferData: native.interface.encodeFunctionData('transferRemote(uint32,bytes32,uint256)', oneWei),
      fee: (await native.quoteGasPayment(other.id)).toString(),
    };
  }),
);
writeFileSync(process.argv[3], JSON.stringify(registry));
process.exit(0);
