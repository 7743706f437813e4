// Algorand wallets that sign with algosdk, and the steps that the browser tests share.
import assert from 'node:assert/strict';
import { base64ToBytes, bytesToBase64, decodeUnsignedTransaction } from 'algosdk';
import { openPage } from './browser.mjs';
import { checkLayout as checkAnyLayout } from './page-steps.mjs';

/** Returns an ARC-1 wallet for the first account. A test may set `onSigned`, which runs before the wallet responds. */
export function walletOf(...keys) {
  const wallet = {
    address: `${keys[0].addr}`,
    requests: [],
    enable: async (network) => ({ ...network, accounts: [wallet.address] }),
    async signTxns(group) {
      const transactions = group.map(({ txn }) => decodeUnsignedTransaction(base64ToBytes(txn)));
      wallet.requests.push(transactions);
      const keyOf = (signer) => keys.find(({ addr }) => `${addr}` === `${signer}`).sk;
      const signed = transactions.map((one, i) => one.signTxn(keyOf(group[i].authAddr ?? one.sender)));
      await wallet.onSigned?.(signed);
      return signed.map(bytesToBase64);
    },
  };
  return wallet;
}

/** Stands in for the window of Lute's web wallet, with the messages that lute-connect exchanges. */
function luteWindow() {
  addEventListener('message', async ({ data: { action, genesisID, txns } }) => {
    const toBytes = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
    const response =
      action === 'network'
        ? { action: 'connect', addrs: (await globalThis.algorand.enable({ genesisID })).accounts }
        : { action: 'signed', txns: (await globalThis.algorand.signTxns(txns)).map(toBytes) };
    opener.postMessage(response, '*');
    close();
  });
  opener.postMessage({ action: 'ready' }, '*');
}

/** Opens the transfer form with an EVM wallet connected, and an Algorand wallet installed. */
export async function openForm(browser, url, evmWallet, wallet, fields) {
  const page = await openPage(browser, url, evmWallet);
  const context = page.context();
  page.setDefaultTimeout(90_000);
  await context.exposeFunction('askAlgorandWallet', (method, argument) =>
    wallet[method](argument).catch(({ code, message }) => ({ error: { code, message } })),
  );
  await context.addInitScript(() => {
    const forward = (method) => async (argument) => {
      const result = await globalThis.askAlgorandWallet(method, argument);
      return result.error ? Promise.reject(result.error) : result;
    };
    globalThis.algorand = { enable: forward('enable'), signTxns: forward('signTxns') };
  });
  const body = `<script>(${luteWindow})()</script>`;
  await context.route('https://lute.app/**', (route) => route.fulfill({ contentType: 'text/html', body }));
  await fill(page, fields);
  await press(page, 'Connect wallet');
  await press(page, 'Test wallet');
  await page.getByRole('button', { name: /^Wallet 0x/ }).waitFor();
  return page;
}

export async function fill(page, fields) {
  await page.goto(`${new URL(page.url()).origin}/#/transfer?${new URLSearchParams(fields)}`);
  await page.reload();
}

export function press(page, name) {
  return page.getByRole('button', { name, exact: true }).click();
}

export async function connectAlgorandWallet(page, name = 'Browser wallet') {
  await press(page, 'Connect');
  await press(page, name);
  await page.getByRole('button', { name: 'Change' }).waitFor();
}

export function checkLayout(page, name) {
  return checkAnyLayout(page, `algorand-${name}`);
}

export async function closePage(page) {
  assert.deepEqual(page.mistakes, []);
  await page.context().close();
}
