// What a delivery costs: node gas.mjs [--rpc URL] [--json FILE]. Needs the compiled contracts (./mvnw package).
//
// 100 validators of equal stake, a certificate of 67, token releases to a holder that exists already; the gas of the whole
// transaction, from its receipt, divided by the messages it carries. Beside it, what is dearer: each release to a holder of
// its own, and what a fee adds: it is reported back, with the outcomes. And what it costs to adopt a new stake table.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  AbiCoder, Interface, SigningKey, computeAddress, concat, dataSlice, getBytes, id, keccak256, solidityPacked, toBeHex, ZeroHash,
  MaxUint256, Wallet, ZeroAddress,
} from 'ethers';

const home = import.meta.dirname;
const abi = AbiCoder.defaultAbiCoder();

const SOURCE = 7001n;
const ANVIL_CHAIN_ID = 7002;
// Anvil's first account, which the local test networks fund too.
const OWNER = Wallet.fromPhrase('test test test test test test test test test test test junk');
const VALIDATORS = 100;
const SIGNERS = 67;
const BATCHES = [1, 8, 32, 128];
// The sender wants to hear of a failure only.
const FLAG_REFUND = 2n;
const FLAG_SYSTEM = 0x80n;
const FEE = 10n ** 15n;
const MINING_MILLIS_MAX = 60_000;
const TIP = 10n ** 9n;
// Enough for a delayed payout under Amsterdam's rules. Unused gas is not measured.
const MESSAGE_GAS_LIMIT = 750_000n;
const HOLDER_SEED = 1_000_000;
const AMOUNT = 1_234_567_890_123_456_789n;
const TRANSFER_FIELDS = ['uint64', 'address', 'uint256', 'address', 'address'];
const MODE_LOCK = 0;
const MODE_ERC7802 = 1;

async function findFreePort() {
  const server = net.createServer();
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address();
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Starts a development chain and returns how to call and to stop it. */
async function startChain() {
  const port = await findFreePort();
  const binary = path.join(home, 'node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil');
  const args = ['--silent', '--port', port, '--chain-id', ANVIL_CHAIN_ID, '--hardfork', 'prague', '--accounts', '1'];
  const child = spawn(binary, args.map(String), { stdio: 'ignore' });
  const stop = () => child.kill();
  process.once('exit', stop);
  const deadline = Date.now() + 20_000;
  for (;;) {
    try {
      return await connect(`http://127.0.0.1:${port}`, stop);
    } catch (e) {
      if (Date.now() > deadline || child.exitCode !== null) throw new Error('the chain does not answer', { cause: e });
      await sleep(50);
    }
  }
}

async function connect(url, stop = () => {}) {
  const chainId = BigInt(await rpc(url, 'eth_chainId', []));
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', [OWNER.address, 'latest']));
  return { chainId, nonce, owner: OWNER.address, rpc: (method, ...params) => rpc(url, method, params), stop };
}

async function rpc(url, method, params) {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
  });
  const { result, error } = await response.json();
  if (error) throw new Error(`${method}: ${error.message} ${error.data ?? ''}`);
  return result;
}

/** Estimates a transaction in a block that has all earlier ones, which a reorg may have removed for a moment. */
async function estimate(chain, to, data) {
  const deadline = Date.now() + MINING_MILLIS_MAX;
  while (Date.now() < deadline) {
    const { hash } = await chain.rpc('eth_getBlockByNumber', 'latest', false);
    const block = { blockHash: hash };
    if (Number(await chain.rpc('eth_getTransactionCount', chain.owner, block)) === chain.nonce) {
      return chain.rpc('eth_estimateGas', { from: chain.owner, to, data }, block);
    }
    await sleep(100);
  }
  throw new Error(`a transaction of ${chain.owner} was dropped, or another program uses that account`);
}

/** Sends a transaction and waits for its receipt. */
async function transact(chain, to, data) {
  const { baseFeePerGas } = await chain.rpc('eth_getBlockByNumber', 'latest', false);
  const gasLimit = await estimate(chain, to, data);
  const signed = await OWNER.signTransaction({
    type: 0,
    chainId: chain.chainId,
    nonce: chain.nonce++,
    gasLimit,
    gasPrice: 2n * BigInt(baseFeePerGas) + TIP,
    to,
    data,
  });
  const hash = await chain.rpc('eth_sendRawTransaction', signed);
  const deadline = Date.now() + MINING_MILLIS_MAX;
  while (Date.now() < deadline) {
    const receipt = await chain.rpc('eth_getTransactionReceipt', hash);
    if (receipt?.status === '0x1') return receipt;
    if (receipt) throw new Error(`transaction ${hash} failed`);
    await sleep(10);
  }
  throw new Error(`transaction ${hash} is not mined`);
}

/** A deployed contract: `send` a transaction to it, `read` an answer from it. */
async function deploy(chain, name, ...args) {
  const file = (suffix) => fs.readFileSync(path.join(home, 'target/solidity', name + suffix), 'utf8');
  const face = new Interface(file('.abi'));
  const { contractAddress: address } = await transact(chain, undefined, concat([`0x${file('.bin')}`, face.encodeDeploy(args)]));
  return {
    address,
    face,
    send: (method, ...params) => transact(chain, address, face.encodeFunctionData(method, params)),
    read: async (method, ...params) => {
      const data = face.encodeFunctionData(method, params);
      return face.decodeFunctionResult(method, await chain.rpc('eth_call', { to: address, data }, 'latest'))[0];
    },
  };
}

/** The source chain's validators: keys that are the same in every run, equal stakes. */
function createValidators() {
  const keys = Array.from({ length: VALIDATORS }, (_, i) => new SigningKey(id(`validator ${i}`)));
  keys.sort((a, b) => (computeAddress(a).toLowerCase() < computeAddress(b).toLowerCase() ? -1 : 1));
  return { keys, addresses: keys.map((key) => computeAddress(key)), stakes: keys.map(() => 10n ** 18n) };
}

/** The validators as their chain's StakeRegistry tells others of them. */
function encodeTable({ addresses, stakes }, epoch) {
  const u = (stakes.reduce((sum, stake) => sum + stake) - 1n) / 3n;
  const rows = addresses.map((address, i) => solidityPacked(['uint96', 'address'], [stakes[i], address]));
  const end = 2n ** 40n;
  return concat([solidityPacked(['uint8', 'uint64', 'uint64', 'uint96', 'uint96'], [3, epoch, end, u, u]), ...rows]);
}

function signCertificate(validators, digest, sequence, header) {
  const signers = new Uint8Array(Math.ceil(VALIDATORS / 4));
  const signatures = [];
  for (let i = 0; i < SIGNERS; i++) {
    const { r, s, yParity } = validators.keys[i].sign(digest);
    signers[i >> 2] |= (2 + yParity) << (6 - 2 * (i & 3));
    signatures.push(r, s);
  }
  return { epoch: 1n, sequence, header, signers, signatures: concat(signatures) };
}

const holder = (i) => toBeHex(HOLDER_SEED + i, 20);

function createEntry(world, index, recipient, fee) {
  const payload = solidityPacked(TRANSFER_FIELDS, [SOURCE, world.homeToken, AMOUNT, dataSlice(id('sender'), 12), recipient]);
  return {
    index,
    sender: world.peer,
    recipient: world.bridge.address,
    gasLimit: MESSAGE_GAS_LIMIT,
    flags: FLAG_REFUND,
    deadline: 0n,
    fee,
    payload,
  };
}

const ENTRY_WORDS = ['uint64', 'uint64', 'uint64', 'address', 'address', 'uint32', 'uint8', 'uint64', 'uint96', 'bytes32'];

function entryHash(world, e) {
  return keccak256(
    abi.encode(ENTRY_WORDS, [
      SOURCE, world.chainId, e.index, e.sender, e.recipient, e.gasLimit, e.flags, e.deadline, e.fee, keccak256(e.payload),
    ]),
  );
}

/** Delivers that many messages in one transaction to so many holders in turn, and returns the gas it used. */
function deliver(world, messages, holders, fee) {
  const create = (_, i) => createEntry(world, ++world.count, holder(i % holders), fee);
  return submit(world, Array.from({ length: messages }, create));
}

/** Delivers the same validators again as those of the next epoch, all of them at once, and returns the gas it used. */
function takeUpTable(world) {
  const e = createEntry(world, ++world.count, holder(0), 0n);
  return submit(world, [{ ...e, gasLimit: 0n, flags: FLAG_SYSTEM, payload: encodeTable(world.validators, 2n) }]);
}

async function submit(world, entries) {
  for (const e of entries) world.acc = keccak256(concat([world.acc, entryHash(world, e)]));
  const sequence = ++world.sequence;
  const header = id(`bundle ${sequence}`);
  const digest = await world.inbox.read('attestationDigest', SOURCE, 1n, sequence, world.count, world.acc, header);
  const certificate = signCertificate(world.validators, digest, sequence, header);
  const receipt = await world.inbox.send('deliver', SOURCE, entries, certificate);
  const delivered = receipt.logs.map((log) => world.inbox.face.parseLog(log)).find((log) => log?.name === 'Delivered');
  if (getBytes(delivered.args.outcomes).some((outcome) => outcome !== 1)) throw new Error('a message failed');
  return Number(receipt.gasUsed);
}

async function createWorld(chain) {
  const { owner, chainId } = chain;
  const validators = createValidators();
  const outbox = await deploy(chain, 'Outbox', owner);
  const inbox = await deploy(chain, 'Inbox', outbox.address, owner);
  // This chain's own validators never change here.
  await outbox.send('setWriters', inbox.address, owner);
  await inbox.send('addSource', SOURCE, encodeTable(validators, 1n));
  await outbox.send('setPrice', SOURCE, 0n, 550_000n);
  const bridge = await deploy(chain, 'TokenBridge', outbox.address, inbox.address, owner);
  const peer = dataSlice(id('bridge on the source'), 12);
  const homeToken = dataSlice(id('token on the source'), 12);
  await bridge.send('bindPeer', SOURCE, peer);
  await bridge.send('registerWrapped', SOURCE, homeToken, 'Bridged', 'B', 18);
  return { chainId, owner, validators, outbox, inbox, bridge, peer, homeToken, count: 0n, sequence: 0n, acc: ZeroHash };
}

/**
 * Returns the gas of one transfer's four steps, through the TokenBridge with a rate limit and through a route, and the gas
 * of the steps with which a route pays a transfer that waits for its verifier.
 */
async function compareWithRoute(chain) {
  const world = await createWorld(chain);
  const { owner, outbox, bridge, peer, homeToken } = world;
  // Both take deposits only while the other chain trusts a validator set of this one.
  await outbox.send('announce', 1n, encodeTable(world.validators, 1n));
  const token = await deploy(chain, 'TestToken', 'Token', 'T');
  await token.send('mint', owner, 100n * AMOUNT);
  await bridge.send('registerHome', token.address);
  const wrapped = await bridge.read('bridged', SOURCE, homeToken);
  for (const address of [token.address, wrapped]) await bridge.send('setLimit', address, SOURCE, 100n * AMOUNT, 1n);
  const deployRoute = async (mode, address) => {
    const custody = [mode, address, 18, 'Routed', 'R'];
    const route = await deploy(chain, 'TokenRoute', outbox.address, owner, ZeroAddress, ZeroAddress, custody, ZeroAddress);
    await route.send('link', SOURCE, peer, 18, mode !== MODE_LOCK, 100n * AMOUNT, 1n);
    await route.send('setOpen', SOURCE, true);
    return route;
  };
  const [locking, minting] = [await deployRoute(MODE_LOCK, token.address), await deployRoute(MODE_ERC7802, ZeroAddress)];
  for (const { address } of [bridge, locking]) await token.send('approve', address, MaxUint256);

  const gasOf = async (sending) => Number((await sending).gasUsed);
  const viaBridge = (address, amount) => gasOf(bridge.send('send', address, SOURCE, owner, amount, 0n, 0n, '0x', owner));
  const viaRoute = (route, amount) => gasOf(route.send('send', SOURCE, owner, amount, 0n, owner));
  const arrive = ({ address }, origin, originToken, amount, recipient = owner) => {
    const payload = solidityPacked(TRANSFER_FIELDS, [origin, originToken, amount, owner, recipient]);
    return submit(world, [{ ...createEntry(world, ++world.count, owner, 0n), recipient: address, payload }]);
  };
  // Half returns, so that no balance falls to zero.
  const roundTrip = async () => ({
    lock: { tokenBridge: await viaBridge(token.address, 2n * AMOUNT), route: await viaRoute(locking, 2n * AMOUNT) },
    mint: {
      tokenBridge: await arrive(bridge, SOURCE, homeToken, 2n * AMOUNT),
      route: await arrive(minting, SOURCE, homeToken, 2n * AMOUNT),
    },
    burn: { tokenBridge: await viaBridge(wrapped, AMOUNT), route: await viaRoute(minting, AMOUNT) },
    unlock: {
      tokenBridge: await arrive(bridge, world.chainId, token.address, AMOUNT),
      route: await arrive(locking, SOURCE, homeToken, AMOUNT),
    },
  });
  // The first round fills every counter and balance.
  await roundTrip();
  const transferGas = await roundTrip();
  transferGas.mintToNewHolder = {
    tokenBridge: await arrive(bridge, SOURCE, homeToken, AMOUNT, holder(1)),
    route: await arrive(minting, SOURCE, homeToken, AMOUNT, holder(1)),
  };

  // The release comes from another account than the recipient, as a node's does. It reverts unless the payout has waited
  // and was confirmed.
  const payConfirmed = async (route) => {
    const deliver = await arrive(route, SOURCE, homeToken, AMOUNT, holder(0));
    const payout = await route.read('delayedCount');
    const confirm = await gasOf(route.send('confirm', [payout], [await route.read('causeOf', payout)]));
    return { deliver, confirm, release: await gasOf(route.send('release', payout)) };
  };
  const viaVerifier = async (route) => {
    await route.send('setRoles', owner, ZeroAddress, owner);
    await route.send('setLimit', SOURCE, 0n, 0n);
    // The first payout fills the route's counter and the recipient's balance.
    await payConfirmed(route);
    return payConfirmed(route);
  };
  // This deposit keeps the locked balance above zero.
  await viaRoute(locking, AMOUNT);
  return { transferGas, verifierGas: { mint: await viaVerifier(minting), unlock: await viaVerifier(locking) } };
}

async function measure(url) {
  const chain = await (url ? connect(url).catch((error) => fail(`cannot reach the chain of --rpc: ${error.message}`)) : startChain());
  try {
    const world = await createWorld(chain);
    // Every holder gets something first, and every counter leaves zero: what is measured is the steady state.
    await deliver(world, Math.max(...BATCHES), Math.max(...BATCHES), FEE);
    const rows = [];
    for (const messages of BATCHES) {
      rows.push({
        messages,
        gas: await deliver(world, messages, 1, 0n),
        gasToManyHolders: await deliver(world, messages, messages, 0n),
        gasWithFee: await deliver(world, messages, 1, FEE),
      });
    }
    return { rows, tableGas: await takeUpTable(world), ...(await compareWithRoute(chain)) };
  } finally {
    chain.stop();
  }
}

const share = (gas, messages) => Math.ceil(gas / messages);
const help = `Usage: mallard gas [--rpc URL] [--json FILE]
Measure the delivery gas per message, with a certificate from 67 of 100 equal validators, and the gas for adopting
the next validator set. Also compare a token route's transfer with the TokenBridge's, and measure the steps of a
transfer that waits for a route's verifier.
  --rpc URL     measure on a test chain that funds anvil's first account (default: a new anvil with Prague's rules)
  --json FILE   also write the results as JSON`;

function fail(message) {
  console.error(`mallard: ${message}\nSee ./mallard gas --help`);
  process.exit(2);
}

/** Returns the options. Wrong ones are refused before the long work. */
function parseOptions(args) {
  const { values, tokens } = parseArgs({ args, options: { json: { type: 'string' }, rpc: { type: 'string' } }, strict: false, tokens: true });
  for (const { name, value, index } of tokens) {
    if (name !== 'json' && name !== 'rpc') fail(`gas does not know '${args[index]}'`);
    if (!value) fail(name === 'json' ? '--json takes one FILE' : '--rpc takes one URL');
  }
  if (values.json && !fs.existsSync(path.dirname(path.resolve(values.json)))) {
    fail(`cannot write ${values.json}: its folder does not exist; make it first`);
  }
  return values;
}

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) {
  console.log(help);
  process.exit(0);
}
const { json, rpc: url } = parseOptions(args);
const { rows, tableGas, transferGas, verifierGas } = await measure(url);
console.log('gas per message (and of the transaction)');
console.log('messages            to one holder          to many holders               with a fee');
for (const { messages, ...gas } of rows) {
  const cells = Object.values(gas).map((value) => `${share(value, messages)} (${value})`.padStart(25));
  console.log(String(messages).padStart(8) + cells.join(''));
}
console.log(`a new validator set of ${VALIDATORS} validators: ${tableGas}`);
console.log('\ngas of one transfer under a rate limit');
console.log('step               TokenBridge       route');
const steps = { lock: 'send: lock', mint: 'deliver: mint', burn: 'send: burn', unlock: 'deliver: unlock', mintToNewHolder: 'mint: new holder' };
for (const [step, { tokenBridge, route }] of Object.entries(transferGas)) {
  console.log(steps[step].padEnd(18) + String(tokenBridge).padStart(12) + String(route).padStart(12));
}
console.log('\ngas of one transfer on a route with a verifier and a limit of 0');
console.log('step                      mint      unlock');
for (const step of Object.keys(verifierGas.mint)) {
  console.log(step.padEnd(18) + String(verifierGas.mint[step]).padStart(12) + String(verifierGas.unlock[step]).padStart(12));
}
if (json) {
  const column = (name) => Object.fromEntries(rows.map((row) => [row.messages, share(row[name], row.messages)]));
  const report = {
    perMessageGas: column('gas'),
    perMessageGasToManyHolders: column('gasToManyHolders'),
    perMessageGasWithFee: column('gasWithFee'),
    stakeTableGas: tableGas,
    transferGas,
    verifierGas,
  };
  fs.writeFileSync(json, `${JSON.stringify(report, null, 2)}\n`);
}
