// What the client concludes about a call when its RPC lags, is pruned or fails, against a scripted chain.
import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';
import { numberToHex, pad } from 'viem';
import { importClient } from './browser.mjs';

const [ACCOUNT, BRIDGE, RELAYER] = ['0xaa', '0xbb', '0xcc'].map((byte) => pad(byte, { size: 20 }));
const [SENT_HASH, OTHER_HASH] = [pad('0x01'), pad('0x02')];
const SENT = { hash: SENT_HASH, from: ACCOUNT, to: BRIDGE, input: '0x1234', nonce: '0x5', chainId: '0x1' };
const SPED_UP = { ...SENT, hash: OTHER_HASH };
const CANCEL = { ...SPED_UP, to: ACCOUNT, input: '0x' };
const FOUND = { transaction: OTHER_HASH, name: 'message' };
const UNKNOWN = { kind: 'unknown', remedy: /Look it up before you repeat/ };
const START = 100;
const effect = {
  filter: { address: BRIDGE, topics: [] },
  find: (logs) => logs.filter(({ address }) => address === BRIDGE).map(() => 'message'),
};
let MallardError;

before(async () => {
  ({ MallardError } = await importClient());
});

/** Each test gets its own module: an instance of it matches an event with only one call. */
let instances = 0;
async function load() {
  return (await import(`../../target/web/client/pending.js?${instances++}`)).PendingCall;
}

function pruned() {
  throw new MallardError('chain-away', 'missing trie node', '');
}

/** The RPC methods of a chain that has mined one transaction, with or without the call's event. */
function chainWith(mined, { block = START + 1, newest = block, hasEffect = mined.input !== '0x', status = '0x1' } = {}) {
  const logs = hasEffect ? [{ address: BRIDGE, topics: ['0x'], data: '0x', transactionHash: mined.hash }] : [];
  const receipt = { status, transactionHash: mined.hash, from: mined.from, to: mined.to, logs };
  return {
    receipt,
    eth_blockNumber: () => numberToHex(newest),
    eth_getCode: () => '0x',
    eth_getTransactionCount: (_, at) => (at === 'latest' || Number(at) >= block ? '0x6' : '0x5'),
    eth_getTransactionByHash: (hash) => (hash === mined.hash ? mined : SENT),
    eth_getTransactionReceipt: (hash) => (hash === mined.hash ? receipt : null),
    eth_getBlockByNumber: (number) => ({ transactions: Number(number) === block ? [mined] : [] }),
    eth_getLogs: ({ address, fromBlock, toBlock }) =>
      address === BRIDGE && Number(fromBlock) <= block && block <= Number(toBlock) ? logs : [],
  };
}

/** Makes a method give another response to its first calls. */
function atFirst(chain, method, times, response) {
  let left = times;
  return { ...chain, [method]: (...params) => (left-- > 0 ? response : chain[method])(...params) };
}

const withoutOldState = (chain) => ({ ...chain, eth_getTransactionCount: (_, at) => (at === 'latest' ? '0x6' : pruned()) });

async function follow(chain, id = SENT_HASH) {
  const rpc = { isHere: async () => true, ask: async (method, ...params) => chain[method](...params) };
  const pending = new (await load())(rpc, ACCOUNT, { to: BRIDGE, data: SENT.input, effect }, BigInt(START));
  return pending.wait(id, 'wallet_getCallsStatus' in chain);
}

describe('a call that the wallet has accepted', { concurrency: true }, () => {
  const longAgo = { block: START + 700, newest: START + 20_000 };

  test('is found after a long sleep, by the account’s nonce', async () => {
    assert.deepEqual(await follow({ ...chainWith(SPED_UP, longAgo), eth_getLogs: pruned }), FOUND);
  });

  test('is found by its event if old state is pruned', async () => {
    assert.deepEqual(await follow(withoutOldState(chainWith(SPED_UP, longAgo))), FOUND);
  });

  test('is found in the first blocks if old state and logs are pruned', async () => {
    const chain = withoutOldState(chainWith(SPED_UP, { ...longAgo, block: START + 3 }));
    assert.deepEqual(await follow({ ...chain, eth_getLogs: pruned }), FOUND);
  });

  test('is found although a lagging backend serves receipts and the height', async () => {
    const stale = atFirst(chainWith(SENT), 'eth_getTransactionReceipt', 4, () => null);
    const chain = atFirst(stale, 'eth_blockNumber', 4, () => numberToHex(START));
    assert.equal((await follow(chain)).transaction, SENT_HASH);
  });

  test('is found inside another call that replaced it', async () => {
    assert.deepEqual(await follow(chainWith({ ...SPED_UP, to: ACCOUNT, input: '0xbb1234' })), FOUND);
  });

  test('is found although a read fails with the wallet’s code for a rejection', async () => {
    const chain = atFirst(chainWith(SENT), 'eth_getTransactionReceipt', 1, () => {
      throw new MallardError('rejected', 'You said no in the wallet. Nothing was sent.', '');
    });
    assert.equal((await follow(chain)).transaction, SENT_HASH);
  });

  test('is found although the first receipt lacks its logs', async () => {
    const chain = chainWith({ ...SENT, from: RELAYER });
    const bare = () => ({ ...chain.receipt, logs: [], logsBloom: '0x0010' });
    assert.equal((await follow(atFirst(chain, 'eth_getTransactionReceipt', 1, bare))).transaction, SENT_HASH);
  });

  test('is found in another relayer’s transaction after the first one reverted', async () => {
    const chain = chainWith({ ...SPED_UP, from: RELAYER });
    const reverted = { status: '0x0', transactionHash: SENT_HASH, from: RELAYER, logs: [] };
    const eth_getTransactionReceipt = (hash) => (hash === SENT_HASH ? reverted : chain.receipt);
    assert.deepEqual(await follow({ ...chain, eth_getTransactionReceipt }), FOUND);
  });

  for (const status of [400, 500, 600]) {
    test(`is found although the wallet reports status ${status} for its batch`, async () => {
      assert.deepEqual(await follow({ ...chainWith(SPED_UP), wallet_getCallsStatus: () => ({ status }) }, 'id'), FOUND);
    });
  }

  test('is unknown if the RPC shows neither state, logs nor blocks of that time', async () => {
    const chain = withoutOldState(chainWith(SPED_UP, longAgo));
    await assert.rejects(follow({ ...chain, eth_getLogs: () => [], eth_getBlockByNumber: () => null }), UNKNOWN);
  });

  test('is unknown if only the wallet says that its batch was dropped', async () => {
    const chain = { ...chainWith(CANCEL), wallet_getCallsStatus: () => ({ status: 400 }) };
    await assert.rejects(follow(chain, 'id'), UNKNOWN);
  });

  test('is not cancelled by a transaction with its nonce on another chain', async () => {
    await assert.rejects(follow(chainWith({ ...CANCEL, chainId: '0x2' })), UNKNOWN);
  });

  test('is not mistaken for an equal call with another nonce', async () => {
    await assert.rejects(follow(chainWith({ ...SPED_UP, nonce: '0x6' })), UNKNOWN);
  });

  test('was not sent if a cancellation with its nonce is mined', async () => {
    await assert.rejects(follow(chainWith(CANCEL, longAgo)), { kind: 'replaced', message: /Nothing was sent/ });
  });

  test('is replaced, with no claim about the replacement, if that makes a different call', async () => {
    const chain = chainWith({ ...SPED_UP, input: '0x5678' }, { hasEffect: false });
    await assert.rejects(follow(chain), { kind: 'replaced', message: /different call\.$/, remedy: /Look it up/ });
  });

  test('has failed if the account’s own transaction reverted', async () => {
    await assert.rejects(follow(chainWith(SENT, { status: '0x0', hasEffect: false })), { kind: 'refused' });
  });
});
