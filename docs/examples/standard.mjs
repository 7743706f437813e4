// OpenZeppelin's cross-chain ERC-20, ERC-7802 bridge, ERC-721 and remote executor over the ERC-7786 gateway.
// docs/integrate/GATEWAY.md explains it.
//
//   node standard.mjs a.toml b.toml    the two chains of a bridge with linked gateways
import { compileAll, log, openChains } from './chains.mjs';

const EXECUTOR = '@openzeppelin/contracts/crosschain/CrosschainRemoteExecutor.sol';

const [here, there] = await openChains();
if (!here.gateway || !there.gateway) throw new Error('a chain file names no gateway: see `mallard gateway status`');
const { Gold, Silver, SilverBridge, Art, CrosschainRemoteExecutor } = compileAll('StandardApps.sol', EXECUTOR);
const me = here.wallet.address;

/** @param {Promise<any>} sending */
const mined = async (sending) => (await sending).wait();

/**
 * Deploys an application on both chains, and links the two.
 * @param {any} compiled
 * @param {unknown} ourArgument
 * @param {unknown} theirArgument
 */
async function deployPair(compiled, ourArgument, theirArgument) {
  const [ours, theirs] = await Promise.all([here.deploy(compiled, ourArgument), there.deploy(compiled, theirArgument)]);
  await Promise.all([
    mined(ours.link(here.gateway, there.erc7930(theirs.target))),
    mined(theirs.link(there.gateway, here.erc7930(ours.target))),
  ]);
  return [ours, theirs];
}

/**
 * Pays for the message that a transaction has left waiting. Any account may.
 * @param {Promise<any>} sending
 */
async function payAfterwards(sending) {
  const { hash, blockNumber } = await mined(sending);
  const events = await here.gateway.queryFilter('PaymentDue', blockNumber, blockNumber);
  const due = events.find((/** @type {any} */ event) => event.transactionHash === hash);
  const { sendId, destination, gas, envelope } = due.args;
  const fee = await here.gateway.quote(destination, gas, (envelope.length - 2) / 2 - 40);
  await mined(here.gateway.pay(sendId, destination, gas, envelope, { value: 2n * fee })); // the excess comes back
}

// Paid from credit, which only this account's own transactions spend.
const [ourGold, theirGold] = await deployPair(Gold, 100, 0);
await mined(here.gateway.deposit(ourGold, { value: 2n * (await here.gateway.quote(there.id, 300_000, 256)) }));
await mined(ourGold.crosschainTransfer(there.erc7930(me), 30));
await there.hear(theirGold, 'CrosschainFungibleTransferReceived');
await mined(here.gateway.withdraw(ourGold));
log(`ERC-20: ${await ourGold.balanceOf(me)} GOLD on chain ${here.id}, ${await theirGold.balanceOf(me)} on ${there.id}`);

const [ourSilver, theirSilver] = await Promise.all([here.deploy(Silver, 100), there.deploy(Silver, 0)]);
const [ourBridge, theirBridge] = await deployPair(SilverBridge, ourSilver, theirSilver);
await Promise.all([mined(ourSilver.setBridge(ourBridge)), mined(theirSilver.setBridge(theirBridge))]);
await payAfterwards(ourBridge.crosschainTransfer(there.erc7930(me), 40));
await there.hear(theirBridge, 'CrosschainFungibleTransferReceived');
log(`ERC-7802: ${await ourSilver.totalSupply()} SILVER on chain ${here.id}, ${await theirSilver.totalSupply()} on ${there.id}`);

const [ourArt, theirArt] = await deployPair(Art, 1, 0);
await payAfterwards(ourArt.crosschainTransferFrom(me, there.erc7930(me), 1));
await there.hear(theirArt, 'CrosschainNonFungibleTransferReceived');
log(`ERC-721: ${await ourArt.balanceOf(me)} ART on chain ${here.id}; number 1 belongs to ${await theirArt.ownerOf(1)} on ${there.id}`);

// The executor obeys an account of the other chain; in production that is a Governor. Mode zero is one call: target, value, data.
const executor = await there.deploy(CrosschainRemoteExecutor, there.gateway, here.erc7930(me));
await mined(theirGold.transfer(executor, 10));
const call = theirGold.interface.encodeFunctionData('transfer', [me, 4]);
const order = `0x${'00'.repeat(32)}${theirGold.target.slice(2)}${'00'.repeat(32)}${call.slice(2)}`;
await payAfterwards(here.gateway.sendMessage(there.erc7930(executor.target), order, []));
const paid = await there.hear(theirGold, 'Transfer', executor.target);
log(`remote executor: paid ${paid.value} GOLD on chain ${there.id}, and keeps ${await theirGold.balanceOf(executor)}`);
for (const chain of [here, there]) chain.close();
