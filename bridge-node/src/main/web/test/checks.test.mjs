// What the client and the page refuse to send, against a fake node.
import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { numberToHex, parseEther, zeroAddress } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';
import { importClient } from './browser.mjs';
import { checked } from './checked-wallet.mjs';
import { startFakeNode } from './fake-node.mjs';

const { connect, fromKey } = await importClient();
const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const ME = privateKeyToAddress(KEY);
const [NORTH, SOUTH] = [31337, 31338];
const DEPOSIT = { from: NORTH, to: SOUTH, token: zeroAddress, amount: parseEther('2') };
const UNSENT = { onStep: ({ step }) => assert.notEqual(step, 'sent') };
let node, mallard, signer;

beforeEach(async () => {
  node = await startFakeNode({ hasRoutes: true, history: [] });
  const reader = await connect(node.url);
  signer = fromKey(KEY)(reader.deployment.chains);
  mallard = reader.withWallet(checked(signer));
});

afterEach(() => node.close());

const switchTo = (id) => signer.request({ method: 'wallet_switchEthereumChain', params: [{ chainId: numberToHex(id) }] });

/** Returns how many transactions the account has sent on each chain. */
function countSent() {
  const count = ({ id }) => {
    const alone = fromKey(KEY)(mallard.deployment.chains.filter((chain) => chain.id === id));
    return alone.request({ method: 'eth_getTransactionCount', params: [ME, 'latest'] }).then(Number);
  };
  return Promise.all(mallard.deployment.chains.map(count));
}

test('a wallet that changes its chain while it is asked to send pays nothing there', async () => {
  const request = async (asked) => {
    if (asked.method === 'eth_sendTransaction') await switchTo(SOUTH);
    return signer.request(asked);
  };
  await assert.rejects(mallard.withWallet({ request }).transfer(DEPOSIT, UNSENT), { kind: 'wrong-chain' });
  assert.deepEqual(await countSent(), [0, 0]);
});

test('a wallet that ignores `chainId` is not asked once it has changed its chain', async () => {
  const request = async ({ method, params }) => {
    if (method === 'eth_blockNumber') await switchTo(SOUTH);
    const isSending = method === 'eth_sendTransaction';
    return signer.request({ method, params: isSending ? [{ ...params[0], chainId: undefined }] : params });
  };
  await assert.rejects(mallard.withWallet({ request }).transfer(DEPOSIT, UNSENT), { kind: 'wrong-chain' });
  assert.deepEqual(await countSent(), [0, 0]);
});

test('a key signs only for its own account', async () => {
  const params = [{ from: zeroAddress, chainId: numberToHex(NORTH), to: ME, data: '0x' }];
  await assert.rejects(signer.request({ method: 'eth_sendTransaction', params }), { code: 4100 });
});
