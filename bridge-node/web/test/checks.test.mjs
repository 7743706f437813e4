// What the client and the page refuse to send, against a fake node.
import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { numberToHex, parseEther, zeroAddress } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';
import { closePage, fill, press } from './algorand-wallets.mjs';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { checked } from './checked-wallet.mjs';
import { startFakeNode } from './fake-node.mjs';
import { OFFER } from './fake-routes.mjs';
import { awaitState, checkLayout, connectWallet, fact } from './page-steps.mjs';

const { connect, fromKey } = await importClient();
const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const ME = privateKeyToAddress(KEY);
const [NORTH, SOUTH] = [31337, 31338];
const DEPOSIT = { from: NORTH, to: SOUTH, token: zeroAddress, amount: parseEther('2') };
const UNSENT = { onStep: ({ step }) => assert.notEqual(step, 'sent') };
let browser, node, mallard, signer;

before(async () => (browser = await startBrowser()));
after(() => browser?.close());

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

const shown = (code) => ({ code, text: `Found ${code}.`, remedy: '', isFatal: false, isAcceptable: false });
const risk = (code) => ({ ...shown(code), isFatal: true, isAcceptable: true });
const refusal = (code) => ({ ...risk(code), isAcceptable: false });

for (const [name, send] of Object.entries({
  'a transfer': (options) => mallard.transfer(DEPOSIT, options),
  'a route’s transfer': (options) => mallard.transfer({ ...DEPOSIT, route: node.routes.routes[1].at[0].address }, options),
  'a gas purchase': (options) => mallard.buyGas({ from: NORTH, to: SOUTH, offer: OFFER }, options),
})) {
  test(`${name} is sent only once each risk is accepted by its code`, async () => {
    const [short, diverged, unchecked] = [risk('escrow-short'), risk('stream-diverged'), refusal('destination-unchecked')];
    const accept = [short.code, diverged.code, unchecked.code];
    node.settings.warnings = [short, diverged, unchecked];
    await assert.rejects(send(), { kind: 'refused', warning: unchecked });
    await assert.rejects(send({ accept }), { kind: 'refused', warning: unchecked });
    node.settings.warnings = [short, diverged, shown('paused')];
    await assert.rejects(send(), { kind: 'refused', warning: short });
    await assert.rejects(send({ accept: [short.code] }), { kind: 'refused', warning: diverged });
    for (const blanket of [{ accept: true }, { accept: accept.join() }, { accept: ['*'] }, { toContract: true }])
      await assert.rejects(send(blanket), { kind: 'refused' });
    assert.deepEqual(await countSent(), [0, 0]);
    await send({ accept });
    assert.deepEqual(await countSent(), [1, 0]);
  });
}

test('a fallback node checks a transfer that the first node does not serve', async (t) => {
  const foreign = await startFakeNode();
  t.after(() => foreign.close());
  foreign.settings.isUntracked = true;
  node.settings.warnings = [risk('stream-halted')];
  const helped = await connect(foreign.url, { wallet: fromKey(KEY), fallbacks: [node.url] });
  await assert.rejects(helped.transfer(DEPOSIT), { warning: risk('stream-halted') });
});

async function openForm(fields, prepare) {
  const page = await openPage(browser, node.url, signer);
  await prepare?.(page);
  await connectWallet(page);
  await fill(page, fields);
  return page;
}

const sendButton = (page, disabled) => page.getByRole('button', { name: /^Send \d/, disabled });
const choice = (page, code) => page.getByRole('checkbox', { name: code });

test('the form has one choice for each risk, and forgets it when the recipient changes', async () => {
  const twice = { ...risk('escrow-short'), text: 'It is short there, too.' };
  node.settings.warnings = [risk('escrow-short'), twice, risk('recipient-only-on-source'), shown('limit')];
  const page = await openForm({ amount: '2' });
  await choice(page, 'escrow-short').check();
  assert.equal(await page.getByRole('checkbox').count(), 2);
  await choice(page, 'recipient-only-on-source').check();
  await sendButton(page, false).waitFor();
  await checkLayout(page, 'risks');
  await choice(page, 'escrow-short').uncheck();
  await sendButton(page, true).waitFor();
  await choice(page, 'escrow-short').check();
  await page.getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel(/^Recipient address on/).fill(`0x${'c1'.repeat(20)}`);
  await page.getByRole('checkbox', { checked: true }).first().waitFor({ state: 'detached' });
  await sendButton(page, true).waitFor();
  for (const code of ['escrow-short', 'recipient-only-on-source']) await choice(page, code).check();
  await sendButton(page, false).click();
  await awaitState(page, 'Arrived');
  await closePage(page);
});

test('the form sends nothing before its quote, or after a refusal that the quote did not have yet', async () => {
  const quotes = Promise.withResolvers();
  const hold = (tab) => tab.route(/\/v1\/quote/, (route) => quotes.promise.then(() => route.continue()));
  const page = await openForm({}, hold);
  // Without an amount, the button only moves the focus.
  await page.getByRole('button', { name: /^Send/, disabled: false }).waitFor();
  await page.getByLabel('Amount').fill('2');
  await sendButton(page, true).waitFor();
  quotes.resolve();
  await sendButton(page, false).waitFor();
  const { request } = signer;
  signer.request = (asked) => {
    if (asked.method === 'eth_requestAccounts') node.settings.warnings = [refusal('destination-unchecked')];
    return request(asked);
  };
  await sendButton(page, false).click();
  await page.getByText('Nothing was sent.').waitFor();
  await sendButton(page, true).waitFor();
  assert.equal(await page.getByRole('checkbox').count(), 0);
  assert.deepEqual(await countSent(), [0, 0]);
  await closePage(page);
});

test('the form returns a wrapped token while its origin chain is unreachable and halted', async () => {
  node.settings.warnings = [shown('paused'), shown('destination-unchecked')];
  const { at } = mallard.deployment.tokens.find(({ symbol }) => symbol === 'T31338');
  const json = { ...mallard.deployment, isComplete: false };
  const page = await openForm({ amount: '2' }, (tab) => tab.route('**/v1/deployment', (route) => route.fulfill({ json })));
  await page.getByLabel('Token', { exact: true }).selectOption(at[1].address);
  await sendButton(page, false).waitFor();
  assert.match(await fact(page, 'Estimated time'), /^unknown/);
  node.settings.warnings.push(risk('stream-halted'));
  await page.getByLabel('Amount').fill('3');
  await choice(page, 'stream-halted').check();
  await sendButton(page, false).click();
  await page.waitForURL(/#\/message\/\d+-\d+-\d+/);
  await closePage(page);
});

test('a transfer’s page buys gas only once the purchase’s risk is accepted', async () => {
  Object.assign(node.settings, { lacksGas: true, warnings: [risk('stream-halted')] });
  const { id } = node.routes.sendEarlier(13, ME);
  const page = await openForm({});
  await page.goto(`${node.url}/#/message/${id}`);
  await press(page, 'Buy gas');
  await choice(page, 'stream-halted').check();
  assert.deepEqual(await countSent(), [0, 0]);
  await press(page, 'Buy gas');
  await page.getByText('Gas purchase: Arrived').waitFor();
  await closePage(page);
});

test('the page shows no arrival for a transfer whose route the node does not list', async () => {
  const { id } = node.routes.sendEarlier(2000, ME);
  const unknown = { reason: 'remote', detail: 'the payout is unknown' };
  const json = { ...(await mallard.message(id).now()), transfer: undefined, status: 'unknown', isFinal: false, unknown };
  const page = await openPage(browser, node.url, signer);
  await page.route(`**/v1/messages/${id}`, (route) => route.fulfill({ json: { ...json, state: 'receipt' } }));
  await page.route(`**/v1/messages/${id}/events`, (route) => route.fulfill({ status: 406 }));
  await page.goto(`${node.url}/#/message/${id}`);
  await awaitState(page, 'Status unknown');
  await page.getByText('The payout is unknown.').waitFor();
  assert.doesNotMatch(await page.locator('main').innerText(), /Arrived|Executed/);
  await closePage(page);
});
