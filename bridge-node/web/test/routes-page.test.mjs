// Token routes and gas on arrival in a real browser, against a fake node. PICTURES=FOLDER keeps screenshots.
import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { parseEther, zeroAddress } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';
import { closePage, fill, press } from './algorand-wallets.mjs';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { startFakeNode } from './fake-node.mjs';
import { OFFER } from './fake-routes.mjs';
import { awaitState, checkLayout, connectWallet, fact } from './page-steps.mjs';

const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const ME = privateKeyToAddress(KEY);
const OTHER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';

let browser, node, page, responses, lock, mint;

before(async () => (browser = await startBrowser()));
after(() => browser?.close());

beforeEach(async () => {
  const { connect, fromKey } = await importClient();
  node = await startFakeNode({ hasRoutes: true, history: [] });
  [lock, mint] = node.routes.routes[0].at;
  const signer = fromKey(KEY)((await connect(node.url)).deployment.chains);
  responses = {};
  const request = async (asked) => (await responses[asked.method]?.(asked.params)) ?? signer.request(asked);
  page = await openPage(browser, node.url, { request });
  await connectWallet(page);
});

afterEach(() => closePage(page).finally(() => node.close()));

const called = () => node.routes.calls.map(({ functionName }) => functionName);
const buttons = () => page.locator('.help button, .gas button').allTextContents();
const tokenField = () => page.getByLabel('Token', { exact: true });

/** Opens the same URL in another tab of the browser. */
async function openTab() {
  const tab = await page.context().newPage();
  tab.on('pageerror', (error) => page.mistakes.push(String(error)));
  await tab.goto(page.url());
  return tab;
}

async function show(whole, options) {
  const sent = node.routes.sendEarlier(whole, ME, options);
  await page.goto(`${node.url}/#/message/${sent.id}`);
  return sent;
}

test('a route’s token stands apart from the TokenBridge’s, and names whom holders trust', async () => {
  await fill(page, { token: lock.token, amount: '2.0000019' });
  assert.equal(await fact(page, 'Via'), 'The TokenBridge');
  const options = await tokenField()
    .locator('optgroup')
    .evaluateAll((groups) => groups.map((one) => [...one.children].map(({ text }) => text)));
  assert.ok(options[0].includes('T31337'));
  assert.deepEqual(options[1], ['T31337 (route)', 'ETH (route)', '<img src=x>?WWWW… (route)']);
  await tokenField().selectOption({ label: 'T31337 (route)' });
  await page.getByRole('region', { name: 'Whom you trust' }).getByText("Holders trust the route's issuer").waitFor();
  assert.match(await fact(page, 'Receive (est.)'), /^2\.000001 T31337 on Southchain/);
  await page.getByText('Contracts and roles').click();
  await checkLayout(page, 'route-form');
  await press(page, 'Swap the chains');
  assert.equal(new URLSearchParams(page.url().split('?')[1]).get('route'), mint.address);
  await press(page, 'Swap the chains');
  await press(page, 'Send 2.000001 T31337');
  await awaitState(page, 'Arrived');
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), '2 T31337 (route)');
  const asked = new Promise((resolve) => (responses.wallet_watchAsset = (params) => (resolve(params), true)));
  await press(page, 'Add T31337 to wallet');
  assert.deepEqual((await asked).options, { address: mint.token, symbol: 'T31337', decimals: 6 });
  assert.deepEqual(called(), ['send']);
});

test('a route goes between two chains that both mint, and a link cannot name an unlisted one', async () => {
  const deployment = await (await fetch(`${node.url}/v1/deployment`)).json();
  deployment.chains.push({ ...deployment.chains[1], id: 31339, name: 'Westchain' });
  deployment.routes[0].at.push({ ...mint, chain: 31339, decimals: 2, destinations: [mint.chain] });
  deployment.routes[0].at[1].destinations.push(31339);
  await page.route('**/v1/deployment', (route) => route.fulfill({ json: deployment }));
  await page.route('**/v1/quote?*', (route) => route.fulfill({ json: { warnings: [] } }));
  await fill(page, { from: mint.chain, to: 31339, route: mint.address, amount: '1.239' });
  assert.match(await fact(page, 'Receive (est.)'), /^1\.23 T31337 on Westchain/);
  for (const link of [
    { route: OTHER },
    { route: OTHER, token: lock.token },
    { route: lock.address, token: OTHER },
    { token: mint.token },
  ]) {
    await fill(page, { ...link, amount: '1' });
    await page.getByText('The requested token is not supported on this route.').waitFor();
    assert.equal(await tokenField().inputValue(), '');
  }
});

test('lists show each chain’s decimals and symbol, and no unlisted route as a token', async () => {
  node.routes.sendEarlier(7, ME, { from: 1, route: 1 });
  node.routes.sendEarlier(8, ME, { route: 2 });
  const unlisted = node.routes.sendEarlier(13, ME);
  unlisted.transfer.route = OTHER;
  await page.goto(`${node.url}/#/explorer`);
  await page.getByRole('cell', { name: '7 xETH' }).waitFor();
  await page.getByRole('cell', { name: '8 <img src=x>?WWWW…' }).waitFor();
  await page.getByRole('row', { name: RegExp(`${unlisted.id}.*Unlisted token`) }).waitFor();
  await checkLayout(page, 'route-explorer');
  await page.getByRole('link', { name: unlisted.id }).click();
  await page.getByText('This node does not list the transfer’s route.').waitFor();
  assert.deepEqual(await buttons(), []);
  await show(7, { from: 1, route: 1 });
  assert.equal(await fact(page, 'Token on Northchain'), 'ETH, with 18 decimals');
  await fill(page, { route: node.routes.routes[2].at[0].address, amount: '1' });
  await page.getByRole('list', { name: 'Your transfers' }).getByText('7 xETH').first().waitFor();
  await checkLayout(page, 'route-hostile');
});

test('gas is bought only after a choice, which lapses with another recipient', async () => {
  Object.assign(node.settings, { lacksGas: true, isPoolClosed: true });
  await fill(page, { route: lock.address, amount: '5' });
  await page.getByText('The recipient has no gas on Southchain.').waitFor();
  assert.equal(await page.getByRole('checkbox').count(), 0);
  node.settings.isPoolClosed = false;
  await page.reload();
  const choice = page.getByRole('checkbox', {
    name: 'Also buy 0.002 ETH on Southchain for about 0.0033 ETH on Northchain',
  });
  assert.equal(await choice.isChecked(), false);
  await choice.check();
  await press(page, 'Edit');
  await page.getByLabel(/^Recipient address on/).fill(OTHER);
  await page.getByRole('checkbox', { checked: false }).check();
  await page.getByLabel('Amount').fill('6');
  await page.getByText(/^Balance:/).waitFor();
  await page.getByRole('button', { name: 'Send 6 T31337 and buy gas', disabled: false }).waitFor();
  await checkLayout(page, 'gas-form');
  await press(page, 'Send 6 T31337 and buy gas');
  await page.getByText('Gas purchase: Arrived').waitFor();
  assert.deepEqual([called(), node.routes.calls[1].args[1]], [['send', 'buy'], OTHER]);
  await page.reload();
  await page.getByText('Gas purchase: Arrived').waitFor();
  await checkLayout(page, 'gas-arrived');
  await page.getByRole('link', { name: 'View the gas purchase' }).click();
  await page.getByRole('heading', { name: 'Gas purchase' }).waitFor();
  assert.deepEqual(
    [await fact(page, 'Gas'), await fact(page, 'Price')],
    ['0.002 ETH on Southchain', '0.003 ETH on Northchain'],
  );
});

test('“Max” leaves the cost of the chosen gas', async () => {
  node.settings.lacksGas = true;
  await fill(page, { route: node.routes.routes[1].at[0].address, amount: '4999.999' });
  await page.getByRole('checkbox').check();
  await page.getByText('does not cover both the transfer and the gas purchase').waitFor();
  assert.ok(await page.locator('button.main').isDisabled());
  await press(page, 'Max');
  await page.getByRole('button', { name: /^Send 4,999\.996/, disabled: false }).waitFor();
  assert.ok(parseEther(await page.getByLabel('Amount').inputValue()) + BigInt(OFFER.total) < parseEther('5000'));
});

test('a purchase that is declined is offered again, and one that fails is refunded', async () => {
  Object.assign(node.settings, { lacksGas: true, isPoolEmpty: true });
  responses.eth_sendTransaction = ([{ to }]) => (to === OFFER.pool ? Promise.reject({ code: 4001 }) : undefined);
  await fill(page, { token: zeroAddress, amount: '1' });
  await page.getByRole('checkbox').check();
  await press(page, 'Send 1 ETH and buy gas');
  await page.getByText('No gas was bought.').waitFor();
  responses = {};
  await press(page, 'Buy gas');
  await page.getByText('Gas purchase: Refunded').waitFor();
  await page.getByText(/The gas pool is empty\. The price was refunded on Northchain/).waitFor();
  await checkLayout(page, 'gas-refunded');
});

test('a purchase that is pending during a reload is not offered again, unless it was dropped', async () => {
  node.settings.lacksGas = true;
  await show(13);
  responses.eth_sendTransaction = () => `0x${'77'.repeat(32)}`;
  await press(page, 'Buy gas');
  await page.getByText('The gas purchase is waiting for confirmation.').waitFor();
  await page.reload();
  await page.getByText('A gas purchase may still be pending.').waitFor({ timeout: 10_000 });
  assert.deepEqual(await buttons(), ['Request a refund', 'It was dropped or cancelled']);
  await press(page, 'It was dropped or cancelled');
  responses = { eth_getTransactionReceipt: () => Promise.reject({ code: -32603 }) };
  let isIndexed = false;
  await page.route('**/v1/messages?*', (route) =>
    isIndexed ? route.continue() : route.fulfill({ json: { messages: [] } }),
  );
  await press(page, 'Buy gas');
  await page.getByText('The gas purchase is waiting for confirmation.').waitFor();
  await page.reload();
  isIndexed = true;
  await page.getByText('Gas purchase: Arrived').waitFor();
  assert.deepEqual(called(), ['buy']);
});

test('a second tab offers no gas while the first is buying it, or once it has', async () => {
  Object.assign(node.settings, { lacksGas: true, holdsRejections: true });
  await show(13);
  const tab = await openTab();
  const offer = tab.getByRole('button', { name: 'Buy gas' });
  responses.eth_sendTransaction = () => Promise.reject({ code: 4001 });
  await offer.click();
  await tab.getByText('No gas was bought.').waitFor();
  let approve;
  const prompt = new Promise((resolve) => (approve = resolve));
  responses.eth_sendTransaction = () => prompt;
  await press(page, 'Buy gas');
  await tab.getByText('A gas purchase may still be pending.').waitFor();
  assert.equal(await offer.count(), 0);
  approve();
  await tab.getByText(/^Gas purchase: /).waitFor();
  assert.equal(await offer.count(), 0);
  await tab.getByText('Gas purchase: Arrived').waitFor();
  await press(page, 'Request a refund');
  await tab.getByText(/^Refund request: /).waitFor();
  assert.deepEqual(called(), ['buy', 'reject']);
});

test('a purchase stays linked when the node learns the transfer’s transaction, and after a declined second one', async () => {
  Object.assign(node.settings, { lacksGas: true, isPoolEmpty: true });
  const { id, change } = node.routes.sendEarlier(13, ME);
  change({ report: { sourceTransaction: undefined } });
  await page.goto(`${node.url}/#/message/${id}`);
  await press(page, 'Buy gas');
  await page.getByText(/^Gas purchase: /).waitFor();
  change({ report: undefined });
  const tab = await openTab();
  await tab.getByText('Gas purchase: Refunded').waitFor();
  responses.eth_sendTransaction = () => Promise.reject({ code: 4001 });
  await press(tab, 'Buy gas');
  await tab.getByText('No gas was bought.').waitFor();
  await tab.reload();
  await tab.getByText('Gas purchase: Refunded').waitFor();
});

test('a holder without gas buys some, requests the refund, and releases it', async () => {
  Object.assign(node.settings, { lacksGas: true, holdsRejections: true });
  await show(14);
  await awaitState(page, 'Refund needs a request');
  await page.getByText('Your account has too little gas on Southchain.').waitFor();
  await checkLayout(page, 'route-failed');
  await press(page, 'Buy gas');
  await page.getByText('Gas purchase: Arrived').waitFor();
  await press(page, 'Request a refund');
  await awaitState(page, 'Refund requested');
  assert.deepEqual(await buttons(), []);
  await checkLayout(page, 'route-requested');
  node.routes.deliverRejections();
  await press(page, 'Release refund');
  await awaitState(page, 'Refunded');
  assert.deepEqual(node.routes.calls.map(({ functionName, to }) => [functionName, to]).slice(1), [
    ['reject', mint.address],
    ['release', lock.address],
  ]);
  assert.deepEqual(await page.locator('.track b').allTextContents(), [
    'Sent',
    'Finalized',
    'Relayed',
    'Failed',
    'Refunded',
  ]);
});

test('a holder whose gas does not cover the request is offered the rest', async () => {
  node.settings.weiLeft = 1_000n;
  await show(13);
  await press(page, 'Request a refund');
  await page.getByText('The account has too little ETH on Southchain for this transaction.').waitFor();
  await press(page, 'Buy gas');
  await page.getByText('Gas purchase: Arrived').waitFor();
  // The fee with its margin, and three times 200,000 gas at 8 wei, less the balance.
  assert.equal(node.routes.calls[0].args[2], 50_000n + 4_800_000n - 1_000n);
  assert.deepEqual(await buttons(), ['Request a refund']);
  await page.getByText('The account has too little ETH').waitFor({ state: 'detached' });
  await press(page, 'Request a refund');
  await awaitState(page, 'Refunded');
});

test('a payout awaits its verifier without a button, and is then released', async () => {
  await fill(page, { route: lock.address, amount: '2000' });
  await page.getByText('unknown: the payout waits for the route’s verifier').waitFor();
  const { confirm } = await show(2000);
  await awaitState(page, 'Awaiting verifier');
  assert.deepEqual(await buttons(), []);
  await checkLayout(page, 'route-verifier');
  confirm();
  await press(page, 'Release tokens');
  await awaitState(page, 'Arrived');
});

test('a cancelled transfer’s refund has no button until its verifier has confirmed it', async () => {
  const { change, confirm } = await show(2000);
  change({ isCancelled: true, claim: 'delayed' });
  await awaitState(page, 'Refund awaiting verifier');
  assert.deepEqual(await buttons(), []);
  confirm();
  await page.getByRole('button', { name: 'Release refund' }).waitFor();
});

test('a paused route’s payout is offered neither a release nor gas', async () => {
  node.settings.lacksGas = true;
  const { change } = await show(1000);
  change({ isPaused: true });
  await awaitState(page, 'Route paused');
  assert.deepEqual(await buttons(), []);
  change({ isPaused: false });
  await awaitState(page, 'Ready to release');
  await page.getByRole('button', { name: 'Buy gas' }).waitFor();
  assert.deepEqual(await buttons(), ['Release tokens', 'Buy gas']);
});

test('without details, the status suffices to release a payout or a refund', async () => {
  const paused = await show(1000);
  paused.change({ isPaused: true });
  await awaitState(page, 'Route paused');
  node.settings.hasDetails = false;
  paused.change({ isPaused: false });
  await press(page, 'Release tokens');
  await awaitState(page, 'Arrived');
  const { confirm } = await show(2000);
  await press(page, 'Release tokens');
  await page.getByText('The route’s verifier has not confirmed this yet.').waitFor();
  await checkLayout(page, 'route-unread');
  confirm();
  await press(page, 'Release tokens');
  await awaitState(page, 'Arrived');
  (await show(1000)).change({ isCancelled: true, claim: 'delayed' });
  await press(page, 'Release refund');
  await awaitState(page, 'Refunded');
  assert.deepEqual(
    node.routes.calls.map(({ to }) => to),
    [mint.address, mint.address, lock.address],
  );
});

test('without details, gas is offered only if the status shows no wait, or after a shortfall', async () => {
  Object.assign(node.settings, { lacksGas: true, hasDetails: false });
  const { confirm } = await show(2000);
  await press(page, 'Release tokens');
  await page.getByText('The route’s verifier has not confirmed this yet.').waitFor();
  assert.deepEqual(await buttons(), ['Release tokens']);
  confirm();
  await page.getByRole('button', { name: 'Buy gas' }).waitFor();

  node.settings.weiLeft = 1_000n;
  const { id, transfer, change } = node.routes.sendEarlier(1000, ME);
  const { waits } = (await (await fetch(`${node.url}/v1/messages/${id}`)).json()).transfer;
  change({ report: { transfer: { ...transfer, waits: { ...waits, why: 'pause', untilMillis: undefined } } } });
  await page.goto(`${node.url}/#/message/${id}`);
  await awaitState(page, 'Delayed');
  await page.getByRole('button', { name: 'Release tokens' }).waitFor();
  assert.deepEqual(await buttons(), ['Release tokens']);
  await press(page, 'Release tokens');
  await page.getByText('The account has too little ETH on Southchain for this transaction.').waitFor();
  await press(page, 'Buy gas');
  await page.getByText('Gas purchase: Arrived').waitFor();
  change({ report: undefined });
  await press(page, 'Release tokens');
  await awaitState(page, 'Arrived');
});

test('details that never arrive hide no release, and an unlisted route gets none', async () => {
  await page.route('**/details', () => undefined);
  await show(1000);
  await page.getByRole('button', { name: 'Release tokens' }).waitFor();
  const { id, transfer } = node.routes.sendEarlier(1000, ME);
  transfer.route = OTHER;
  await page.goto(`${node.url}/#/message/${id}`);
  await page.getByText('This node does not list the transfer’s route.').waitFor();
  assert.deepEqual(await buttons(), []);
});

test('a route is said to no longer hold the tokens only if its record shows that', async () => {
  const { id, change } = node.routes.sendEarlier(1000, ME);
  change({ read: 'nothing' });
  await page.goto(`${node.url}/#/message/${id}`);
  await page.getByRole('button', { name: 'Release tokens' }).waitFor();
  assert.doesNotMatch(await page.locator('.state').textContent(), /no longer holds/);
  change({ read: 'ended' });
  await page.getByText('no longer holds the tokens').waitFor();
  assert.deepEqual(await buttons(), []);
});

test('the form claims no verifier from the destination’s role alone', async () => {
  delete lock.verifier;
  await page.reload();
  await fill(page, { route: lock.address, amount: '1' });
  assert.equal(await fact(page, 'Via'), 'The issuer’s token route');
});

test('an executed transfer of an unlisted route is not described as refused', async () => {
  const { id } = node.routes.sendEarlier(2000, ME);
  const message = await (await fetch(`${node.url}/v1/messages/${id}`)).json();
  const unknown = { reason: 'remote', detail: 'this node no longer lists the token route' };
  const json = { ...message, transfer: undefined, status: 'unknown', unknown };
  await page.route(`**/v1/messages/${id}/events*`, (route) =>
    route.fulfill({ contentType: 'text/event-stream', body: `event: message\ndata: ${JSON.stringify(json)}\n\n` }),
  );
  await page.route(`**/v1/messages/${id}`, (route) => route.fulfill({ json }));
  await page.goto(`${node.url}/#/message/${id}`);
  await awaitState(page, 'Status unknown');
  assert.match(await page.locator('.state p').textContent(), /^Southchain has accepted the message\. This node no/);
});

test('another account’s refused payout is not shown as ended when its refusal is recorded', async () => {
  await page.goto(`${node.url}/#/message/${node.routes.sendEarlier(3000, OTHER).id}`);
  await press(page, 'Release tokens');
  await press(page, 'Cancel the payout');
  await page.getByText(/^The refusal is recorded, but the payout still waits/).waitFor();
  await page.getByText(/^Its recipient can cancel it now\. From .* GMT on/).waitFor();
  assert.deepEqual(await buttons(), ['Release tokens', 'Cancel the payout']);
});

test('the form offers an open route in place of a closed one, and no token for an ambiguous symbol', async () => {
  const deployment = await (await fetch(`${node.url}/v1/deployment`)).json();
  const old = structuredClone(deployment.routes[0]);
  old.at.forEach((end) => Object.assign(end, { address: OTHER, closed: end.destinations }));
  deployment.routes.unshift(old);
  await page.route('**/v1/deployment', (route) => route.fulfill({ json: deployment }));
  await page.reload();
  await fill(page, { token: 'T31337', amount: '1' });
  await page.getByText('both have a token with the requested symbol').waitFor();
  assert.equal(await tokenField().inputValue(), '');
  await tokenField().selectOption({ label: 'T31337 (route)' });
  assert.equal(await tokenField().inputValue(), `route:${lock.address}`);
});

test('a refused payout is cancelled and refunded, but not by a smart account', async () => {
  await show(3000);
  await press(page, 'Release tokens');
  await page.getByText(/^The payout cannot be paid now/).waitFor();
  await checkLayout(page, 'route-refused');
  await press(page, 'Cancel the payout');
  await awaitState(page, 'Refund needs a request');
  responses.eth_getCode = () => '0x60';
  await press(page, 'Request a refund');
  await page.getByText(/yours is a smart account/).waitFor();
  responses = {};
  await press(page, 'Request a refund');
  await awaitState(page, 'Refunded');
  assert.deepEqual(called(), ['releaseOrCancel', 'reject']);
});
