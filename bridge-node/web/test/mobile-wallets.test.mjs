// Pera's and Defly's own libraries in a real browser, against a fake node, algod, relay and phone.
import assert from 'node:assert/strict';
import { after, afterEach, beforeEach, test } from 'node:test';
import { generateAccount } from 'algosdk';
import { checkLayout, closePage, fill, press, walletOf } from './algorand-wallets.mjs';
import { openPage, startBrowser } from './browser.mjs';
import { ALGORAND, EVM, startFakeAlgod } from './fake-algod.mjs';
import { startFakeNode } from './fake-node.mjs';
import { dropExpectedLogs, startFakePhone } from './fake-phone.mjs';

const FIELDS = { from: ALGORAND, token: 0, amount: '2.5', recipient: `0x${'c1'.repeat(20)}` };
const RELAY_LISTS = {
  Pera: 'https://wc.perawallet.app/config.json',
  Defly: 'https://static.defly.app/wc-bridge-servers.json',
};
const [browser, node] = await Promise.all([startBrowser(), startFakeNode()]);
/** Requests to other hosts that the policy has let through, and that no test has answered. */
const escaped = [];
let fake, wallet, phone, page;

const shows = (text) => page.getByText(text).waitFor();
const send = () => press(page, 'Send 2.5 ALGO');
const sent = (index) => page.waitForURL(`**/#/message/${ALGORAND}-${EVM}-${index}`);
const hasLibrary = () => page.evaluate(() => performance.getEntries().some(({ name }) => name.includes('/mobile-')));

/** Responds as a node with `api.algorand-wallets` does. algorand-real.test.mjs uses a real node's policy. */
function allow(wallets, source = '') {
  const connect = `connect-src 'self' ${phone.url.replace('http', 'ws')} ${source} data:`;
  const forms = "form-action 'self'; base-uri 'none'";
  const policy = `default-src 'self'; ${connect}; img-src 'self' data:; style-src 'self' 'unsafe-inline'; ${forms}`;
  Object.assign(fake.state, { wallets, headers: { 'content-security-policy': policy } });
}

async function picture(name) {
  const folder = process.env.PICTURES;
  if (folder) await page.screenshot({ path: `${folder}/${name}.png`, animations: 'disabled' });
}

async function open(options) {
  page = await openPage(browser, fake.url, { request: async () => [] }, options);
  const isRemote = ({ hostname }) => hostname !== '127.0.0.1';
  await page.context().route(isRemote, (route) => {
    escaped.push(route.request().url());
    return route.abort();
  });
  await fill(page, FIELDS);
}

beforeEach(async () => {
  wallet = walletOf(generateAccount());
  [fake, phone] = await Promise.all([startFakeAlgod(node.url), startFakePhone(wallet)]);
  allow({ pera: { relay: phone.url }, defly: { relay: phone.url } });
});

afterEach(async () => {
  dropExpectedLogs(page);
  await closePage(page).finally(() => Promise.all([fake.close(), phone.close()]));
  assert.deepEqual(escaped.splice(0), []);
});

after(() => Promise.all([browser.close(), node.close()]));

for (const [name, list] of Object.entries(RELAY_LISTS)) {
  const id = name.toLowerCase();

  test(`${name} loads on demand, pairs at a listed relay, and signs before and after a reload`, async () => {
    allow({ [id]: {} }, list);
    await open();
    await page.route(list, (route) => route.fulfill({ json: { servers: [phone.url] } }));
    await press(page, 'Connect');
    await shows(name);
    assert.deepEqual(await page.locator('.wallets button').allInnerTexts(), ['Lute', name]);
    assert.equal(await hasLibrary(), false);
    await picture('choice');
    const session = await phone.scan(page, name);
    assert.equal(await hasLibrary(), true);
    await page.locator(`#${id}-wallet-connect-modal-connect-qr-code svg image`).waitFor();
    await picture(id);
    session.approve();
    await send();
    await sent(1);
    await fill(page, FIELDS);
    await send();
    await sent(2);
    await fill(page, FIELDS);
    await press(page, 'Change');
    await press(page, 'Disconnect');
    await session.ended;
  });

  test(`on a phone, the page links to ${name} for pairing and for signing`, async () => {
    await open({
      userAgent: 'Mozilla/5.0 (Linux; Android 15) Chrome/140.0 Mobile',
      viewport: { width: 390, height: 800 },
    });
    // No app handles the links here.
    await page.evaluate(() => void (globalThis.open = () => null));
    await press(page, 'Connect');
    const session = await phone.scan(page, name);
    await page.locator('a[href^="wc:"], a[href*="-wc://"]').first().click({ trial: true });
    session.approve();
    const link = page.locator(`#${id}-wallet-redirect-modal-launch-${id}-link`);
    const held = new Promise((resolve) => (wallet.onSigned = () => new Promise(resolve)));
    await send();
    await held;
    await link.click({ trial: true });
    await picture(`${id}-phone`);
    // The vendor's dialog covers the button, but leaves it in reach of the keyboard.
    await page.getByLabel('Wallet request').getByRole('button').press('Enter');
    await link.waitFor({ state: 'detached' });
    wallet.onSigned = undefined;
    await send();
    await sent(1);
  });
}

/** Stands in for Pera Web's tab, with the messages that Pera's library exchanges. */
function peraWebTab(address) {
  addEventListener('message', async ({ data: { channel, message } }) => {
    const reply = (response) => opener.postMessage({ channel, message: response }, '*');
    if (message.type === 'TAB_OPEN') return reply({ type: 'TAB_OPEN_RECEIVED' });
    if (message.type === 'CONNECT') return reply({ type: 'CONNECT_CALLBACK', data: { addresses: [address] } });
    const signed = await globalThis.signTxns(message.txn);
    reply({ type: 'SIGN_TXN_CALLBACK', signedTxns: signed.map((signedTxn) => ({ signedTxn })) });
  });
}

test('Pera Web, which stores no WalletConnect session, signs after a reload', async () => {
  allow({ pera: {} }, RELAY_LISTS.Pera);
  await open();
  const json = { servers: [phone.url], web_wallet: true, web_wallet_url: 'pera.invalid' };
  const body = `<script>(${peraWebTab})('${wallet.address}')</script>`;
  await page.route(RELAY_LISTS.Pera, (route) => route.fulfill({ json }));
  await page.context().route('https://pera.invalid/**', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.context().exposeFunction('signTxns', wallet.signTxns);
  await press(page, 'Connect');
  await press(page, 'Pera');
  await page.getByText('Launch Pera Web').click();
  await page.getByRole('button', { name: 'Change' }).waitFor();
  await page.reload();
  await send();
  await sent(1);
});

test('pairing needs local storage, and the dialog still closes', async () => {
  await open();
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await press(page, 'Connect');
  await press(page, 'Defly');
  await shows('This wallet needs local storage.');
  await press(page, 'Close');
  await page.locator('dialog').waitFor({ state: 'detached' });
});

test('a rejected, changed, incomplete or cancelled request submits nothing', async () => {
  await open();
  await phone.connect(page, 'Pera');
  for (const [onSigned, text] of [
    [(signed) => signed.reverse(), 'has changed a transaction'],
    [() => Promise.reject({ code: -32000, message: '<b>No</b>' }), 'Pera did not sign: <b>No</b>'],
    [(signed) => signed.pop(), 'has not signed it'],
  ]) {
    wallet.onSigned = onSigned;
    await send();
    await shows(text);
  }
  const held = new Promise((resolve) => (wallet.onSigned = () => new Promise(resolve)));
  await send();
  const respond = await held;
  await checkLayout(page, 'mobile');
  await press(page, 'Cancel');
  await shows('The request was cancelled.');
  respond();
  let submitted;
  wallet.onSigned = () => (submitted = fake.state.boxes.size);
  await send();
  await sent(1);
  assert.equal(submitted, 0);
  dropExpectedLogs(page, /<b>No/);
});

test('pairing recovers from a closed dialog, a refusal and a bad address, and offers each account', async () => {
  await open();
  await press(page, 'Connect');
  (await phone.scan(page, 'Pera')).decline();
  await shows('declined or cancelled');
  (await phone.scan(page, 'Pera')).approve(['nonsense']);
  await page.getByRole('dialog').getByRole('alert').waitFor();
  await phone.scan(page, 'Pera');
  await page.locator('#pera-wallet-modal-header-close-button').click();
  (await phone.scan(page, 'Defly')).approve([`${generateAccount().addr}`, wallet.address]);
  await shows('Choose an account');
  await page.locator('.wallets button').last().click();
  await send();
  await sent(1);
});

test('a session ends when the user changes wallets, the wallet leaves, or the operator changes its entry', async () => {
  await open();
  const first = await phone.connect(page, 'Pera');
  const second = await phone.connect(page, 'Defly');
  await first.ended;
  second.end();
  await page.waitForFunction(() => !localStorage.getItem('walletconnect'));
  await send();
  await shows('The session with Defly has ended.');
  await phone.connect(page, 'Defly');
  allow({ defly: { relay: `${phone.url}/` } });
  await send();
  await page.getByRole('button', { name: 'Connect', exact: true }).waitFor();
  allow({ defly: { relay: phone.url } });
  await phone.connect(page, 'Defly');
  Object.assign(fake.state, { wallets: undefined, headers: undefined });
  await page.reload();
  await send();
  await shows('This node no longer offers Defly.');
  await press(page, 'Change');
  await shows('has not enabled Pera or Defly');
  assert.equal(await hasLibrary(), false);
});

test('a relay that the policy blocks is named, and another wallet then pairs for the chain’s network', async () => {
  const blocked = phone.url.replace('127.0.0.1', 'localhost');
  allow({ pera: { relay: phone.url }, defly: { relay: blocked } });
  await open();
  const json = await (await fetch(`${fake.url}/v1/deployment`)).json();
  json.chains[1].genesisId = 'testnet-v1.0';
  await page.route('**/v1/deployment', (route) => route.fulfill({ json }));
  await page.clock.install();
  await page.reload();
  await press(page, 'Connect');
  await press(page, 'Defly');
  await shows(`does not allow the wallet’s relay, ${new URL(blocked).host}`);
  const session = await phone.scan(page, 'Pera');
  assert.equal(session.chainId, 416002);
  // A retry of the blocked connection must not end this pairing.
  await page.clock.runFor(3000);
  session.approve();
  await page.getByRole('button', { name: 'Change' }).waitFor();
  dropExpectedLogs(page, /ws:\/\/localhost/);
});
