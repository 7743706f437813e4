// What the page says when something beside the message fails, in a real browser against a fake node.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { zeroHash } from 'viem';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { startFakeNode } from './fake-node.mjs';

const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const PATIENCE = { timeout: 60_000 };
let browser, node, client, chains;

before(async () => {
  [browser, node, client] = await Promise.all([startBrowser(), startFakeNode(), importClient()]);
  ({ chains } = (await client.connect(node.url)).deployment);
});

after(() => Promise.all([browser?.close(), node?.close()]));

async function open(hash, wallet = client.fromKey(KEY)(chains)) {
  const page = await openPage(browser, node.url, wallet);
  await page.locator('header').getByRole('button', { name: 'Connect wallet' }).click();
  await page.getByRole('button', { name: 'Test wallet' }).click();
  await page.getByRole('button', { name: /^Wallet 0x/ }).waitFor();
  await page.goto(`${node.url}/${hash}`);
  return page;
}

async function close(page) {
  assert.deepEqual(page.mistakes, []);
  await page.context().close();
}

test('a gateway’s message is shown as arrived only once its application is known to have run', async () => {
  const { id, repair } = node.sendStored();
  node.settings.hasDetails = false;
  const page = await open(`#/message/${id}`);
  await page.getByRole('status').getByText('At the gateway').waitFor(PATIENCE);
  node.settings.hasDetails = true;
  await page.getByText('The recipient says: “<b>closed</b>”').waitFor(PATIENCE);
  await page.goto(`${node.url}/#/explorer`);
  const row = page.locator(`a[href="#/message/${id}"]`);
  await row.getByText('Failed in the gateway').waitFor(PATIENCE);
  assert.match(await row.innerText(), /Open it to retry/);
  repair();
  await row.getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  await close(page);
});

test('damaged or full storage neither stops the page nor fails a transfer', async () => {
  const page = await open('#/transfer?amount=2');
  await page.evaluate(() => localStorage.setItem('mallard-sent', '{'));
  await page.reload();
  await page.getByRole('button', { name: /^Send 2/ }).waitFor(PATIENCE);
  await page.evaluate(() => {
    globalThis.Storage.prototype.setItem = () => {
      throw new Error('quota');
    };
  });
  await page.getByRole('button', { name: /^Send 2/ }).click(PATIENCE);
  await page.waitForURL(/#\/message\/\d+-\d+-\d+/, PATIENCE);
  await close(page);
});

test('a transaction’s view shows its own failure and the node’s, and no other’s', async () => {
  const signer = client.fromKey(KEY)(chains);
  const answers = { eth_sendTransaction: zeroHash, eth_getTransactionReceipt: { status: '0x0', logs: [] } };
  const page = await open('#/transfer?amount=2', { request: (one) => answers[one.method] ?? signer.request(one) });
  await page.getByRole('button', { name: /^Send 2/ }).click(PATIENCE);
  await page.getByRole('heading', { name: 'Not sent' }).waitFor(PATIENCE);
  await page.route(/\/v1\/messages\?/, (route) => route.fulfill({ status: 503, json: { detail: 'It is busy.' } }));
  await page.goto(`${node.url}/#/message/0x${'1'.repeat(64)}?from=31337`);
  await page.getByRole('heading', { name: 'Sending' }).waitFor(PATIENCE);
  await page.getByRole('alert').getByText('It is busy.').waitFor(PATIENCE);
  await close(page);
});

test('a transfer to another account is listed once the wallet is on its chain', async () => {
  const wallet = client.fromKey(KEY)(chains);
  const mallard = await client.connect(node.url, { wallet });
  const [token, recipient] = [`0x${'0'.repeat(40)}`, `0x${'7'.repeat(40)}`];
  const { id } = await mallard.transfer({ from: 31337, to: 31338, token, amount: 1n, recipient });
  const switchTo = (chainId) => wallet.request({ method: 'wallet_switchEthereumChain', params: [{ chainId }] });
  await switchTo(31338);
  const page = await open('#/transfer', wallet);
  await page.getByRole('list', { name: 'Your transfers' }).waitFor(PATIENCE);
  await switchTo(31337);
  await page.locator(`a[href="#/message/${id}"]`).waitFor(PATIENCE);
  await close(page);
});
