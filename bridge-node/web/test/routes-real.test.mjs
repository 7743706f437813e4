// Token routes and gas pools on real chains and nodes, which RoutePageTest starts. The node at MALLARD_NODE lists a route
// that locks its chain's native token and mints a token with six decimals, one that locks its issuer's USDC, and funded gas pools.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import {
  createWalletClient,
  decodeFunctionData,
  erc20Abi,
  getAddress,
  http,
  numberToHex,
  parseEther,
  publicActions,
} from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { closePage, fill, press } from './algorand-wallets.mjs';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { awaitState, checkLayout, connectWallet } from './page-steps.mjs';
import { call } from './real-world.mjs';

const url = process.env.MALLARD_NODE;
const CAPACITY = 10n ** 24n;
const REVERTS = '0x5f5ffd';

let browser, client, deployment, lock, mint;

before(async () => {
  client = await importClient();
  ({ deployment } = await client.connect(url));
  [lock, mint] = findEnds(false);
  browser = await startBrowser();
});

after(() => browser?.close());

const findEnds = (isApproved) => deployment.routes.find(({ at }) => at[0].needsApproval === isApproved).at;
const rpcOf = (end) => deployment.chains.find(({ id }) => id === end.chain).rpc;
const chainOf = (end) =>
  createWalletClient({ account: end.issuer, transport: http(rpcOf(end)), pollingInterval: 200 }).extend(publicActions);
const weiOf = (end, address) => chainOf(end).getBalance({ address });
const readToken = (end, functionName, ...args) =>
  chainOf(end).readContract({ address: end.token, abi: erc20Abi, functionName, args });
const tokensOf = (owner, end = mint) => readToken(end, 'balanceOf', owner);
const over = (end, amount) => ({
  from: end.chain,
  to: end.destinations[0],
  token: end.token,
  route: end.address,
  amount,
});

/** Calls a route as its issuer, whose account a test chain has unlocked. */
async function asIssuer(end, functionName, ...args) {
  const request = {
    address: end.address,
    abi: deployment.abi.route,
    functionName,
    args: [end.destinations[0], ...args],
    chain: null,
    // A limit stores the block's time, so an estimate in the same second as its last change is too low.
    gas: 200_000n,
  };
  const hash = await chainOf(end).writeContract(request);
  assert.equal((await chainOf(end).waitForTransactionReceipt({ hash })).status, 'success');
}

/** Returns a new account with funds only on the locking chain. Its `beforeSending` runs once, after the quote. */
async function newHolder() {
  const key = generatePrivateKey();
  const signer = client.fromKey(key)(deployment.chains);
  const holder = {
    address: privateKeyToAddress(key),
    sent: [],
    async request(request) {
      if (request.method === 'eth_sendTransaction') {
        await holder.beforeSending?.();
        holder.beforeSending = undefined;
        holder.sent.push(request.params[0]);
      }
      return signer.request(request);
    },
  };
  await call(rpcOf(lock), 'anvil_setBalance', [holder.address, numberToHex(parseEther('10'))]);
  return holder;
}

async function openForm(holder, amount, end = lock) {
  const page = await openPage(browser, url, holder);
  page.setDefaultTimeout(90_000);
  await connectWallet(page);
  await fill(page, { from: end.chain, route: end.address, amount });
  await page.getByRole('region', { name: 'Whom you trust' }).getByText(end.issuer).first().waitFor();
  return page;
}

async function follow(message, isReached) {
  for await (const known of message.stages()) if (isReached(known)) return known;
  return assert.fail(`${message.id} has ended before`);
}

test('a holder without gas gets the refund of a failed transfer in the browser', async (t) => {
  t.after(() => asIssuer(mint, 'setLimit', CAPACITY, CAPACITY));
  const holder = await newHolder();
  const page = await openForm(holder, '2');
  holder.beforeSending = () => asIssuer(mint, 'setLimit', 0n, 0n);
  await press(page, /^Send 2 /);
  await awaitState(page, 'Refund needs a request');
  const failed = (await client.connect(url)).message(/message\/([\d-]+)/.exec(page.url())[1]);
  const { status, isFinal, sourceTransaction } = await failed.outcome({ signal: AbortSignal.timeout(60_000) });
  assert.deepEqual([status, isFinal], ['failed', false]);
  // A page that is reloaded before the transaction is mined has only its hash.
  await page.goto(`${url}/#/message/${sourceTransaction}?from=${lock.chain}&account=${holder.address}`);
  await page.reload();
  await page.getByText('The route’s rate limit could not pay it within seven days.').waitFor();
  await page.getByRole('button', { name: 'Buy gas' }).waitFor();
  await checkLayout(page, 'real-failed');
  assert.equal(await weiOf(mint, holder.address), 0n);
  await press(page, 'Buy gas');
  await page.getByText('Gas purchase: Arrived').waitFor();
  const before = await weiOf(lock, holder.address);
  await press(page, 'Request a refund');
  await awaitState(page, 'Refunded');
  assert.equal((await weiOf(lock, holder.address)) - before, parseEther('2'));
  await checkLayout(page, 'real-refunded');
  await closePage(page);
});

test('a newcomer arrives with enough gas to send the tokens back', async () => {
  const holder = await newHolder();
  const page = await openForm(holder, '1.5000009');
  await page.getByRole('checkbox').check();
  await checkLayout(page, 'real-form');
  await press(page, /^Send 1\.5 .* and buy gas$/);
  await awaitState(page, 'Arrived');
  await page.getByText('Gas purchase: Arrived').waitFor();
  assert.equal(await tokensOf(holder.address), 1_500_000n);
  await fill(page, { from: mint.chain, route: mint.address, amount: '1.5' });
  await press(page, 'Send 1.5 RT');
  await awaitState(page, 'Arrived');
  assert.equal(await tokensOf(holder.address), 0n);
  await closePage(page);
});

test('the page approves a locking route for exactly the amount of an ERC-20 token', async () => {
  const [source, destination] = findEnds(true);
  const holder = await newHolder();
  const gift = { address: source.token, abi: erc20Abi, functionName: 'transfer', args: [holder.address, 5_000_000n] };
  const hash = await chainOf(source).writeContract({ ...gift, chain: null });
  await chainOf(source).waitForTransactionReceipt({ hash });
  const page = await openForm(holder, '2', source);
  await press(page, /^Send 2 /);
  await awaitState(page, 'Arrived');
  assert.deepEqual(
    holder.sent.map(({ to }) => getAddress(to)),
    [getAddress(source.token), getAddress(source.address)],
  );
  assert.deepEqual(decodeFunctionData({ abi: erc20Abi, data: holder.sent[0].data }), {
    functionName: 'approve',
    args: [getAddress(source.address), 2_000_000n],
  });
  assert.equal(await readToken(source, 'allowance', holder.address, source.address), 0n);
  assert.equal(await tokensOf(source.address, source), 2_000_000n);
  assert.equal(await tokensOf(holder.address, destination), 2_000_000n);
  await closePage(page);
});

test('a purchase that the pool cannot pay is refunded', async () => {
  const holder = await newHolder();
  const mallard = await client.connect(url, { wallet: holder });
  const chains = { from: lock.chain, to: mint.chain };
  const { warnings } = await mallard.quoteGas({ ...chains, amount: CAPACITY });
  assert.ok(
    warnings.some(({ code, isFatal }) => code === 'no-gas-offer' && isFatal),
    JSON.stringify(warnings),
  );
  const { gas: offer } = await mallard.quoteGas({ ...chains, amount: parseEther('0.01') });
  const recipient = privateKeyToAddress(generatePrivateKey());
  holder.beforeSending = () => call(rpcOf(mint), 'anvil_setCode', [recipient, REVERTS]);
  const purchase = await mallard.buyGas({ ...chains, offer, recipient });
  const page = await openPage(browser, url, holder);
  page.setDefaultTimeout(90_000);
  await page.goto(`${url}/#/message/${purchase.id}`);
  await awaitState(page, 'Refunded');
  const spent = parseEther('10') - (await weiOf(lock, holder.address));
  assert.ok(spent < BigInt(offer.price), `${spent} wei are spent`);
  await checkLayout(page, 'real-purchase');
  await closePage(page);
});

// This test is last, because the pools' rates expire while it waits.
test('the client releases a payout, and cancels and refunds one that is refused', async () => {
  const holder = await newHolder();
  await call(rpcOf(mint), 'anvil_setBalance', [holder.address, numberToHex(parseEther('10'))]);
  const mallard = await client.connect(url, { wallet: holder });
  holder.beforeSending = () => asIssuer(mint, 'setPaused', true);
  const delayed = await mallard.transfer(over(lock, parseEther('1')));
  const { transfer } = await follow(delayed, ({ status }) => status === 'payout-delayed');
  // Release 0.4.0 passes `id` to the TokenBridge, whose payouts count from 1.
  assert.deepEqual([transfer.waits.id, transfer.waits.routePayout], ['0', '1']);
  await assert.rejects(mallard.release(delayed), { contractError: 'IsPaused' });
  await asIssuer(mint, 'setPaused', false);
  await mallard.release(delayed);
  assert.equal(await tokensOf(holder.address), 1_000_000n);

  const recipient = privateKeyToAddress(generatePrivateKey());
  holder.beforeSending = () => asIssuer(lock, 'setPaused', true);
  const refused = await mallard.transfer({ ...over(mint, 1_000_000n), recipient });
  await follow(refused, ({ status }) => status === 'payout-delayed');
  await call(rpcOf(lock), 'anvil_setCode', [recipient, REVERTS]);
  await asIssuer(lock, 'setPaused', false);
  await assert.rejects(mallard.release(refused), { kind: 'payout-refused', contractError: 'PaymentFailed' });
  for (const message of [/^The refusal is recorded/, /^The payout still waits/])
    await assert.rejects(mallard.releaseOrCancel(refused), { contractError: 'NotCancellable', message });
  for (const end of [lock, mint]) {
    await call(rpcOf(end), 'evm_increaseTime', [7 * 86_400]);
    await call(rpcOf(end), 'evm_mine', []);
  }
  assert.equal((await mallard.releaseOrCancel(refused)).isPaid, false);
  assert.ok(client.needsRejection(await refused.outcome()));
  await mallard.requestRefund(refused);
  assert.equal((await refused.awaitRefund()).transfer.claim, 'refunded');
  assert.equal(await tokensOf(holder.address), 1_000_000n);
});
