// Deploys a Mailbox on both chains, and a warp route for each chain's native token. Writes the addresses to a file.
// Usage: node deploy.mjs SETUP REGISTRY_FILE
import { writeFileSync } from 'node:fs';
import { Wallet, chains, factoryOf, setup } from './library.mjs';

const MAILBOX_DEFAULT = `0x${'00'.repeat(20)}`;

/** @param {string} address */
const bytes32 = (address) => `0x${address.slice(2).padStart(64, '0')}`;

/** @param {Promise<{wait: () => Promise<unknown>}>} transaction */
const mined = async (transaction) => (await transaction).wait();

/**
 * Deploys the security module and the hooks that `hyperlane core init` configures, but no proxies.
 * @param {typeof chains[0]} chain
 */
async function deployOn(chain) {
  const owner = new Wallet(setup.ownerKey, chain.provider);
  const deploy = async (/** @type {string} */ contract, /** @type {unknown[]} */ ...args) => {
    const Factory = await factoryOf(contract);
    return (await new Factory(owner).deploy(...args)).deployed();
  };
  const mailbox = await deploy('Mailbox', chain.id);
  const ism = await deploy('TrustedRelayerIsm', mailbox.address, new Wallet(setup.relayerKey).address);
  const tree = await deploy('MerkleTreeHook', mailbox.address);
  const fee = await deploy('ProtocolFee', 0, 0, owner.address, owner.address);
  const native = await deploy('HypNative', 1, 1, mailbox.address);
  const synthetic = await deploy('HypERC20', 18, 1, 1, mailbox.address);
  await mined(mailbox.initialize(owner.address, ism.address, tree.address, fee.address));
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
    };
  }),
);
writeFileSync(process.argv[3], JSON.stringify(registry));
process.exit(0);
