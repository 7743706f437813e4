// The client's token routes and gas purchases, against a fake node and fake chains.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { decodeFunctionData, erc20Abi, getAddress, numberToHex, parseEther, zeroAddress } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';
import { importClient } from './browser.mjs';
import { checked } from './checked-wallet.mjs';
import { startFakeNode } from './fake-node.mjs';
import { nowSeconds, OFFER, REJECTION_FEE, WEEK_SECONDS } from './fake-routes.mjs';

const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const ME = privateKeyToAddress(KEY);
const OTHER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';
const [NORTH, SOUTH] = [31337, 31338];
const ATOMIC = () => ({ '0x0': { atomic: { status: 'supported' } } });
const refuseSending = () => assert.fail('the wallet was asked to send');

let client, node, lock, mint;

before(async () => {
  client = await importClient();
  node = await startFakeNode({ hasRoutes: true, history: [] });
  [lock, mint] = node.routes.routes[0].at;
});

after(() => node.close());

/** Connects with a wallet that responds to some requests itself. Its `sent` has the transactions of the others. */
async function connect(responses = {}, url = node.url) {
  const sent = [];
  const wallet = (chains) => {
    const signer = client.fromKey(KEY)(chains);
    return checked({
      async request({ method, params }) {
        if (responses[method]) return responses[method](params, signer);
        if (method === 'eth_sendTransaction') sent.push(params[0]);
        return signer.request({ method, params });
      },
    });
  };
  return Object.assign(await client.connect(url, { wallet }), { sent });
}

const over = ({ chain, destinations, token, address }, amount) => ({
  from: chain,
  to: destinations[0],
  token,
  route: address,
  amount,
});
const earlier = (mallard, whole, account = ME) => mallard.message(node.routes.sendEarlier(whole, account).id);
const lastCall = () => node.routes.calls.at(-1);

test('a locking route gets an approval for the amount without its dust', async () => {
  const mallard = await connect();
  const message = await mallard.transfer(over(lock, parseEther('2.0000019')));
  const rounded = parseEther('2.000001');
  const approval = decodeFunctionData({ abi: erc20Abi, data: mallard.sent[0].data });
  assert.deepEqual([mallard.sent[0].to, ...approval.args], [lock.token, getAddress(lock.address), rounded]);
  assert.deepEqual([lastCall().to, ...lastCall().args], [lock.address, BigInt(SOUTH), ME, rounded, 0n, ME]);
  assert.equal((await message.outcome()).status, 'delivered');
});

test('a token that calls a missing allowance unauthorized still gets its approval', async () => {
  const unauthorized = Object.assign(new Error('execution reverted'), { code: 3, data: '0x82b42900' });
  const simulate = (method) => (params, signer) =>
    mallard.sent.length === 0 && params[0].to === lock.address
      ? Promise.reject(unauthorized)
      : signer.request({ method, params });
  const mallard = await connect({ eth_call: simulate('eth_call'), eth_estimateGas: simulate('eth_estimateGas') });
  await mallard.transfer(over(lock, parseEther('1')));
  assert.deepEqual(
    mallard.sent.map(({ to }) => to),
    [lock.token, lock.address],
  );
});

test('a paused token gets no approval', async () => {
  const paused = Object.assign(new Error('execution reverted'), { code: 3, data: '0xd93c0665' });
  const simulate = (params, signer) =>
    params[0].to === lock.address ? Promise.reject(paused) : signer.request({ method: 'eth_call', params });
  const mallard = await connect({ eth_call: simulate, eth_sendTransaction: refuseSending });
  await assert.rejects(mallard.transfer(over(lock, parseEther('1'))), { contractError: 'EnforcedPause' });
});

test('a burning route and the native token need no approval', async () => {
  const mallard = await connect();
  await mallard.transfer(over(mint, 1_500_001n));
  assert.equal(lastCall().args[2], 1_500_001n);
  const native = node.routes.routes[1].at[0];
  await mallard.transfer(over(native, parseEther('1')));
  assert.deepEqual(
    mallard.sent.map(({ to }) => to),
    [mint.address, native.address],
  );
  assert.ok(lastCall().value > parseEther('1'));
  const most = await mallard.maxAmount(over(native));
  assert.ok(most % 10n ** 12n === 0n && most > parseEther('4999') && most < parseEther('5000'), `${most}`);
});

test('a wallet with batches is asked once for the approval and the transfer', async () => {
  let hash;
  const batches = [];
  const mallard = await connect({
    wallet_getCapabilities: ATOMIC,
    async wallet_sendCalls([{ calls }], signer) {
      batches.push(calls.map(({ to }) => to));
      for (const call of calls) hash = await signer.request({ method: 'eth_sendTransaction', params: [call] });
      return { id: 'batch' };
    },
    async wallet_getCallsStatus(_, signer) {
      const receipt = await signer.request({ method: 'eth_getTransactionReceipt', params: [hash] });
      return receipt ? { status: 200, receipts: [receipt] } : { status: 100 };
    },
  });
  const message = await mallard.transfer(over(lock, parseEther('3')));
  assert.deepEqual(batches, [[lock.token, lock.address]]);
  assert.equal((await message.now()).transfer.amount, `${parseEther('3')}`);
});

test('an unlisted route or pool, another token and a call never reach the wallet', async () => {
  const mallard = await connect({ eth_sendTransaction: refuseSending });
  const request = over(lock, parseEther('1'));
  for (const [change, message] of [
    [{ route: mint.address }, /lists no token route/],
    [{ to: 5 }, /lists no token route/],
    [{ route: '' }, /“route” is no address/],
    [{ token: zeroAddress }, /The route carries/],
    [{ call: { gas: 50_000 } }, /cannot call/],
  ])
    await assert.rejects(mallard.transfer({ ...request, ...change }), { kind: 'refused', message });
  const purchase = { from: NORTH, to: SOUTH, offer: OFFER };
  await assert.rejects(mallard.buyGas({ ...purchase, offer: { ...OFFER, pool: ME } }), {
    message: /lists no gas pool/,
  });
  await assert.rejects(mallard.buyGas({ ...purchase, offer: undefined }), { message: /no offer/ });
  const { id, transfer } = node.routes.sendEarlier(13, ME);
  transfer.route = ME;
  await assert.rejects(mallard.requestRefund(mallard.message(id)), { message: /lists no token route/ });
});

test('a node without routes is not asked for the quote of one', async (t) => {
  const routeless = await startFakeNode();
  t.after(() => routeless.close());
  const mallard = await connect({ eth_sendTransaction: refuseSending }, routeless.url);
  await assert.rejects(mallard.quote(over(lock, 1n)), { message: /lists no token route/ });
  await assert.rejects(mallard.requestRefund(mallard.message(`${NORTH}-${SOUTH}-2`)), {
    message: /no transfer of a token route/,
  });
});

test('a node that reports a route’s transfer as a plain message is not trusted for its payout', async (t) => {
  const [unaware, aware] = await Promise.all([1, 2].map(() => startFakeNode({ hasRoutes: true, history: [] })));
  t.after(() => Promise.all([unaware.close(), aware.close()]));
  unaware.settings.ignoresRoutes = true;
  const [{ id }] = [unaware, aware].map(({ routes }) => routes.sendEarlier(2000, ME));
  const mallard = await connect({}, unaware.url);
  assert.equal((await mallard.message(id).now()).status, 'unknown');
  const expected = { kind: 'status-unknown', message: /does not list/ };
  await assert.rejects(mallard.message(id).outcome(), expected);
  await assert.rejects(mallard.message(id).awaitRefund(), expected);
  const withFallback = await client.connect(unaware.url, { fallbacks: [aware.url] });
  assert.equal((await withFallback.message(id).now()).status, 'payout-delayed');
  // Such a report names no account, which must not be taken for a reorg.
  const sent = await mallard.transfer(over(mint, 1_000_000n));
  await assert.rejects(sent.outcome({ signal: AbortSignal.timeout(30_000) }), expected);
});

test('a failed transfer is refunded by one rejection, which is never batched', async () => {
  const mallard = await connect({ wallet_getCapabilities: ATOMIC, wallet_sendCalls: refuseSending });
  node.settings.holdsRejections = true;
  const message = earlier(mallard, 13);
  const failed = await message.outcome();
  assert.deepEqual([failed.status, client.needsRejection(failed)], ['failed', true]);
  const rejection = await mallard.requestRefund(message);
  const { chain, to, args, value } = lastCall();
  assert.deepEqual(
    [chain, to, ...args],
    [SOUTH, mint.address, BigInt(NORTH), BigInt(failed.index), parseEther('13'), ME, ME],
  );
  assert.ok(value >= REJECTION_FEE);
  await assert.rejects(mallard.requestRefund(failed), { contractError: 'AlreadyRejected' });
  assert.equal((await rejection.outcome()).status, 'delivered');
  node.settings.holdsRejections = false;
  node.routes.deliverRejections();
  const refunded = await message.awaitRefund();
  assert.deepEqual([refunded.transfer.claim, client.needsRejection(refunded)], ['refunded', false]);
  await assert.rejects(mallard.requestRefund(message, { again: true }), { message: /has reached its source/ });
  await assert.rejects(mallard.requestRefund(earlier(mallard, 5)), { contractError: 'AlreadyPaid' });
  assert.equal(mallard.sent.length, 1);
});

test('the wait for a refund ends if no node can report it, but not while one is still reading', async () => {
  const mallard = await connect();
  const gap = (status, reason) => ({ report: { status, isFinal: false, unknown: { reason, detail: 'a gap' } } });
  const options = () => ({ signal: AbortSignal.timeout(15_000) });
  const ends = [gap('unknown', 'remote'), gap('unknown', 'pruned'), gap('cancelled', 'remote')].map((state) => {
    const { id, change } = node.routes.sendEarlier(13, ME);
    change(state);
    const expected = { kind: 'status-unknown', unknown: state.report.unknown };
    return assert.rejects(mallard.message(id).awaitRefund(options()), expected);
  });
  const { id, change } = node.routes.sendEarlier(13, ME);
  change(gap('unknown', 'not-read'));
  const waiting = mallard.message(id).awaitRefund(options());
  await Promise.all(ends);
  change({ report: undefined, claim: 'refunded' });
  assert.equal((await waiting).transfer.claim, 'refunded');
});

test('a smart account is told that only an EOA can request a refund or cancel', async () => {
  const onlyOn = (id) => async (_, signer) =>
    (await signer.request({ method: 'eth_chainId' })) === numberToHex(id) ? '0x60' : '0x';
  for (const id of [NORTH, SOUTH]) {
    const mallard = await connect({ eth_getCode: onlyOn(id), eth_sendTransaction: refuseSending });
    const expected = { contractError: 'OnlyPlainAccount', message: /smart account/ };
    await assert.rejects(mallard.requestRefund(earlier(mallard, 13)), expected);
    await assert.rejects(mallard.releaseOrCancel(earlier(mallard, 3000, OTHER)), expected);
  }
  const delegated = await connect({ eth_getCode: () => `0xef0100${'11'.repeat(20)}` });
  await delegated.requestRefund(earlier(delegated, 13));
});

test('a payout is released at its route, and not before the verifier has confirmed it', async () => {
  const mallard = await connect();
  const { id, confirm } = node.routes.sendEarlier(2000, ME);
  await assert.rejects(mallard.release(mallard.message(id)), { kind: 'refused', contractError: 'NotConfirmed' });
  confirm();
  const waiting = await mallard.message(id).now();
  await mallard.release(waiting);
  assert.deepEqual([lastCall().to, lastCall().functionName], [mint.address, 'release']);
  await assert.rejects(mallard.release(waiting), { message: /paid out already/ });
});

test('the errors of common tokens are explained, although no route declares them', async () => {
  const { id, confirm } = node.routes.sendEarlier(2000, ME);
  confirm();
  for (const [data, contractError, message] of [
    [`0xe2517d3f${'00'.repeat(64)}`, 'AccessControlUnauthorizedAccount', /lacks a role/],
    ['0xd93c0665', 'EnforcedPause', /token is paused/],
    ['0x0b6842aa', 'IXERC20_NotHighEnoughLimits', /limit for minting or burning/],
  ]) {
    const revert = () => Promise.reject(Object.assign(new Error('execution reverted'), { code: 3, data }));
    const mallard = await connect({ eth_estimateGas: revert, eth_sendTransaction: revert });
    await assert.rejects(mallard.release(mallard.message(id)), { contractError, message });
  }
});

test('a payout that the token refuses is cancelled, and one that it accepts is paid', async () => {
  const mallard = await connect();
  const message = earlier(mallard, 3000);
  await assert.rejects(mallard.release(message), { kind: 'payout-refused', message: /“blocked”/ });
  assert.equal((await mallard.releaseOrCancel(message)).isPaid, false);
  assert.ok(lastCall().gas > 2_000_000n);
  assert.ok(client.needsRejection(await message.now()));
  assert.equal((await mallard.releaseOrCancel(earlier(mallard, 1000))).isPaid, true);
});

test('a recipient with code cancels its own refused payout', async () => {
  const mallard = await connect({ eth_getCode: () => '0x60' });
  assert.equal((await mallard.releaseOrCancel(earlier(mallard, 3000))).isPaid, false);
});

test('another account records a refusal once, and cancels after seven days', async () => {
  const mallard = await connect();
  const { id, change } = node.routes.sendEarlier(3000, OTHER);
  const earliest = Number(nowSeconds() + WEEK_SECONDS) * 1000;
  for (const message of [/^The refusal is recorded, but the payout still waits/, /^The payout still waits/]) {
    await assert.rejects(mallard.releaseOrCancel(mallard.message(id)), (error) => {
      assert.match(error.message, message);
      assert.match(error.remedy, /recipient can cancel it now/);
      return error.kind === 'payout-refused' && error.cancellableAt.getTime() >= earliest;
    });
  }
  assert.equal(mallard.sent.length, 1);
  change({ cancellableAt: 1n });
  assert.equal((await mallard.releaseOrCancel(mallard.message(id))).isPaid, false);
});

test('on a route of 0.5.0, another account cancels only a payout that has been due for seven days', async (t) => {
  t.after(() => (node.settings.isOf050 = false));
  node.settings.isOf050 = true;
  const cancel = async (whole, readyAt, responses) => {
    const mallard = await connect(responses);
    const { id, change } = node.routes.sendEarlier(whole, OTHER);
    change({ readyAt });
    return mallard.releaseOrCancel(mallard.message(id));
  };
  const [recent, old] = [nowSeconds() - 60n, nowSeconds() - WEEK_SECONDS - 60n];
  const calls = node.routes.calls.length;
  await assert.rejects(cancel(3000, recent), { cancellableAt: new Date(Number(recent + WEEK_SECONDS) * 1000) });
  // The newest block has a confirmation, or the end of the route's pause.
  const eth_getLogs = () => [{ blockNumber: '0x1' }];
  await assert.rejects(cancel(3000, old, { eth_getLogs }), { contractError: 'NotCancellable' });
  await assert.rejects(cancel(3000, 0n), { kind: 'chain-away' });
  await assert.rejects(cancel(3000, old, { eth_getLogs: () => Promise.reject(new Error('too wide')) }), /for how long/);
  assert.equal(node.routes.calls.length, calls);
  assert.equal((await cancel(1000, recent)).isPaid, true);
  assert.equal(lastCall().functionName, 'release');
  assert.equal((await cancel(3000, old)).isPaid, false);
});

test('gas is bought at no more than the offer’s price', async (t) => {
  t.after(() => Object.assign(node.settings, { lacksGas: false, poolError: undefined }));
  node.settings.lacksGas = true;
  const mallard = await connect();
  const { gas: offer } = await mallard.quote(over(lock, parseEther('1')), ME);
  const purchase = await mallard.buyGas({ from: NORTH, to: SOUTH, offer });
  const { args, value } = lastCall();
  assert.deepEqual(
    [...args, value],
    [BigInt(SOUTH), ME, BigInt(OFFER.amount), BigInt(OFFER.price), BigInt(OFFER.value)],
  );
  assert.equal((await purchase.now()).sender, OFFER.pool);
  for (const [error, message] of [
    [['PriceAbove', [2n, 1n]], /price of gas has risen/],
    [['IsPaused'], /gas pool is paused/],
  ]) {
    node.settings.poolError = error;
    await assert.rejects(mallard.buyGas({ from: NORTH, to: SOUTH, offer }), { kind: 'refused', message });
  }
});

test('a quote names the data of its call and the recipient of its gas, so that the node can simulate them', async (t) => {
  const mallard = await connect();
  const { mock } = t.mock.method(globalThis, 'fetch');
  const asked = (name) => new URL(mock.calls.at(-1).arguments[0]).searchParams.get(name);
  const transfer = { from: NORTH, to: SOUTH, token: zeroAddress, amount: 1n };
  await mallard.quote({ ...transfer, call: { gas: 50_000, data: '0x01ff' } }, ME);
  assert.deepEqual([asked('data'), asked('dataBytes')], ['0x01ff', null]);
  await mallard.quote({ ...transfer, call: { gas: 50_000, data: `0x${'01'.repeat(1_000)}` } }, ME);
  assert.deepEqual([asked('data'), asked('dataBytes')], [null, '1000']);
  await mallard.quoteGas({ from: NORTH, to: SOUTH, amount: 1n, recipient: ME });
  assert.equal(asked('recipient').toLowerCase(), ME.toLowerCase());
});
