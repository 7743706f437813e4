// Transfers between a real algod and anvil, through real bridge nodes. AlgorandPageTest starts them.
import assert from 'node:assert/strict';
import { after, afterEach, beforeEach, test } from 'node:test';
import algosdk from 'algosdk';
import { bytesToHex, encodeFunctionData, erc20Abi, numberToHex, parseEther, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { checkLayout, closePage, connectAlgorandWallet, fill, openForm, press, walletOf } from './algorand-wallets.mjs';
import { importClient, startBrowser } from './browser.mjs';
import { dropExpectedLogs, startFakePhone } from './fake-phone.mjs';
import { call } from './real-world.mjs';

const ALGO = 1_000_000n;
/** The Outbox requests a receipt with the last message of each segment. */
const SEGMENT_MESSAGES = 500;
const { MALLARD_NODE: url, MALLARD_FAUCET_SEED: seed } = process.env;
const { connect, fromKey } = await importClient();
const { connectAlgorand, newNonce } = await importClient('algorand/index.js');
const reader = await connect(url);
const { chains, tokens } = reader.deployment;
const [evm, network] = ['evm', 'algorand'].map((name) => chains.find(({ family }) => family === name));
const tokenOf = (name) => tokens.find(({ symbol }) => symbol === name);
const [ether, gold, duck] = ['ETH', 'GOLD', 'DUCK'].map((name) => BigInt(tokenOf(name).assets[0].id));
const algod = new algosdk.Algodv2({}, network.rpc);
const algorand = await connectAlgorand(reader, network.id);
const faucet = algosdk.mnemonicToSecretKey(algosdk.mnemonicFromSeed(Buffer.from(seed, 'hex')));
/** A program that approves everything, which saves signing. */
const bystander = new algosdk.LogicSigAccount(Uint8Array.of(6, 0x81, 1));
const browser = await startBrowser();
let holder, signer, wallet, evmWallet, evmAccount, page;

/** Signs a payment, or an asset transfer if the fields name an asset. */
async function signPayment(key, fields) {
  const make = fields.assetIndex
    ? algosdk.makeAssetTransferTxnWithSuggestedParamsFromObject
    : algosdk.makePaymentTxnWithSuggestedParamsFromObject;
  const suggestedParams = await algod.getTransactionParams().do();
  const transaction = make({ sender: key.addr, receiver: holder.addr, amount: 0, suggestedParams, ...fields });
  return transaction.signTxn(key.sk);
}

/** A dev-mode algod includes the transactions at once. */
const submit = (signed) => algod.sendRawTransaction(signed).do();
const pay = async (key, fields) => submit(await signPayment(key, fields));
const optIn = async (asset) => algorand.send(await algorand.buildOptIn(wallet.address, asset), wallet);
const signOptOut = (assetIndex) => signPayment(holder, { assetIndex, closeRemainderTo: faucet.addr });
const holding = async (asset) => (await algod.accountAssetInformation(holder.addr, asset).do()).assetHolding.amount;
const shows = (headline) => page.locator('.state strong').getByText(headline, { exact: true }).waitFor();
const randomAddress = () => bytesToHex(crypto.getRandomValues(new Uint8Array(20)));

async function open(fields, walletName) {
  page = await openForm(browser, url, evmWallet, wallet, fields);
  await connectAlgorandWallet(page, walletName);
}

async function receiveEther() {
  await optIn(ether);
  const transfer = { from: evm.id, to: network.id, token: zeroAddress, amount: parseEther('1') };
  await (await reader.withWallet(evmWallet).transfer({ ...transfer, recipient: wallet.address })).outcome();
}

async function sendMessages(count) {
  const method = algosdk.ABIMethod.fromSignature('send(pay,uint64,byte[20],uint64,uint64,uint64,byte[])uint64');
  const appID = BigInt(network.outbox);
  const receiver = algosdk.getApplicationAddress(appID);
  const boxes = [{ appIndex: 0, name: Uint8Array.of(0x73, ...algosdk.encodeUint64(evm.id)) }];
  const suggestedParams = { ...(await algod.getTransactionParams().do()), flatFee: true, fee: 5000 };
  const signer = algosdk.makeLogicSigAccountTransactionSigner(bystander);
  const common = { sender: bystander.address(), suggestedParams, appID, signer };
  const composer = new algosdk.AtomicTransactionComposer();
  const pad = algosdk.ABIMethod.fromSignature('pad(uint64)void');
  composer.addMethodCall({ ...common, method: pad, methodArgs: [3 * count] });
  for (let i = 0; i < count; i++) {
    const note = Uint8Array.of(i);
    const txn = algosdk.makePaymentTxnWithSuggestedParamsFromObject({ ...common, note, receiver, amount: 100n * ALGO });
    const methodArgs = [{ txn, signer }, evm.id, new Uint8Array(20).fill(9), 20_000, 0, 0, note];
    composer.addMethodCall({ ...common, method, methodArgs, boxes });
  }
  await composer.submit(algod);
}

beforeEach(async () => {
  [holder, signer, page] = [algosdk.generateAccount(), algosdk.generateAccount(), undefined];
  wallet = walletOf(holder, signer);
  const key = generatePrivateKey();
  [evmWallet, evmAccount] = [fromKey(key)(chains), privateKeyToAddress(key)];
  await call(evm.rpc, 'anvil_setBalance', [evmAccount, numberToHex(parseEther('10'))]);
  await pay(faucet, { amount: 200n * ALGO });
});

afterEach(() => page && closePage(page));
after(() => browser.close());

test('ETH arrives rounded down after an opt-in, and returns from a rekeyed account', async () => {
  await pay(holder, { rekeyTo: signer.addr });
  await open({ from: evm.id, amount: '1.123456789' });
  await page.getByText('Your account must opt in to ETH first.').waitFor();
  await checkLayout(page, 'opt-in');
  await press(page, 'Opt in to ETH');
  await press(page, 'Send 1.12345678 ETH');
  await shows('Arrived');
  assert.equal(await holding(ether), 112_345_678n);
  const recipient = randomAddress();
  await fill(page, { token: ether, recipient });
  await press(page, 'Max');
  await page.getByRole('list', { name: 'Your transfers' }).waitFor();
  await checkLayout(page, 'return');
  await press(page, 'Send 1.12345678 ETH');
  await shows('Arrived');
  assert.equal(BigInt(await call(evm.rpc, 'eth_getBalance', [recipient, 'latest'])), parseEther('1.12345678'));
});

test('the most ALGO leaves through Lute’s window, and some returns', async () => {
  await open({ from: network.id }, 'Lute');
  await press(page, 'Max');
  await press(page, /^Send 1\d\d/);
  await page.getByRole('heading', { name: 'Sign with Lute' }).waitFor();
  await checkLayout(page, 'lute');
  await press(page, 'Open Lute');
  await shows('Arrived');
  const balance = async () => (await algod.accountInformation(holder.addr).do()).amount;
  const left = await balance();
  await fill(page, { from: evm.id, token: 'ALGO', amount: '2.5' });
  await press(page, 'Send 2.5 ALGO');
  await shows('Arrived');
  assert.equal(await balance(), left + 2_500_000n);
});

for (const name of ['Pera', 'Defly']) {
  test(`ALGO leaves through ${name}’s library, under the node’s own security policy`, async (context) => {
    const { relay } = (await (await fetch(`${url}/wallets.json`)).json())[name.toLowerCase()];
    const phone = await startFakePhone(wallet, Number(new URL(relay).port));
    context.after(phone.close);
    page = await openForm(browser, url, evmWallet, wallet, { from: network.id, amount: '2.5' });
    await phone.connect(page, name);
    await press(page, 'Send 2.5 ALGO');
    await shows('Arrived');
    dropExpectedLogs(page);
  });
}

test('an asset leaves once despite a reload, and its delayed return is released', async () => {
  await optIn(gold);
  await pay(faucet, { assetIndex: gold, amount: 60_000_000 });
  await open({ token: gold, amount: '25' });
  wallet.onSigned = (signed) => submit(signed).then(() => page.reload());
  await press(page, 'Send 25 GOLD');
  await page.getByText('Your earlier transfer was sent.').waitFor();
  wallet.onSigned = undefined;
  await press(page, 'Send 25 GOLD');
  await page.getByText('This is your earlier transfer.').waitFor();
  await shows('Arrived');
  await fill(page, { from: evm.id, token: 'GOLD', amount: '25' });
  await page.getByText('because of the rate limit').waitFor();
  await press(page, 'Send 25 GOLD');
  await shows('Ready to release');
  assert.equal(await holding(gold), 35_000_000n);
  await checkLayout(page, 'delayed');
  await press(page, 'Release tokens');
  await shows('Arrived');
  assert.equal(await holding(gold), 60_000_000n);
});

test('an ERC-20 token goes to a typed address without an Algorand wallet, and its dust stays', async () => {
  const [issuer] = await call(evm.rpc, 'eth_accounts');
  const erc20 = (functionName, ...args) => {
    const data = encodeFunctionData({ abi: erc20Abi, functionName, args });
    return [{ from: issuer, to: tokenOf('DUCK').home.address, data }];
  };
  await call(evm.rpc, 'eth_sendTransaction', erc20('transfer', evmAccount, parseEther('3.000000005')));
  page = await openForm(browser, url, evmWallet, wallet, { from: evm.id, token: 'DUCK', amount: '3.000000005' });
  await page.getByPlaceholder('Algorand address').fill(`${wallet.address.slice(0, -1)}B`);
  await page.getByText('Its checksum is wrong').waitFor();
  await page.getByPlaceholder('Algorand address').fill(wallet.address);
  await page.getByRole('alert').getByText(/not opted in/).waitFor();
  await checkLayout(page, 'typed');
  await optIn(duck);
  await press(page, 'Send 3 DUCK');
  await shows('Arrived');
  assert.equal(await holding(duck), 300_000_000n);
  assert.equal(BigInt(await call(evm.rpc, 'eth_call', erc20('balanceOf', evmAccount))), 5_000_000_000n);
  assert.equal(BigInt(await call(evm.rpc, 'eth_call', erc20('allowance', evmAccount, evm.bridge))), 0n);
  await page.getByRole('link', { name: 'Escrow' }).click();
  await page.getByRole('heading', { name: '3 DUCK' }).waitFor({ state: 'detached' });
  await page.getByText('DUCK').waitFor();
  await checkLayout(page, 'escrow');
});

test('a transfer is refunded if its recipient opts out after the quote', async () => {
  await optIn(ether);
  const { request } = evmWallet;
  evmWallet.request = async (asked) => {
    if (asked.method === 'eth_sendTransaction') await submit(await signOptOut(ether));
    return request(asked);
  };
  await open({ from: evm.id, amount: '1' });
  await press(page, 'Send 1 ETH');
  await shows('Refunded');
  assert.match(await page.locator('.state').innerText(), /has not opted in/);
});

test('a refund that cannot be paid waits for an opt-in', async () => {
  await receiveEther();
  const recipient = randomAddress();
  await open({ token: ether, amount: '1', recipient });
  wallet.onSigned = async (signed) => {
    wallet.onSigned = undefined;
    await call(evm.rpc, 'anvil_setCode', [recipient, '0x5f5ffd']);
    for (const group of [signed, await signOptOut(ether)]) await submit(group);
  };
  await press(page, 'Send 1 ETH');
  await shows('Refund on hold');
  await page.getByText('Your account must opt in to ETH first.').waitFor();
  await checkLayout(page, 'refund');
  await press(page, 'Opt in to ETH');
  await press(page, 'Release tokens');
  await shows('Refunded');
  assert.equal(await holding(ether), 100_000_000n);
});

// Runs last, because it leaves a backlog.
test('a group stays valid while others send a whole segment, and a nonce sends once', async () => {
  await receiveEther();
  await pay(faucet, { receiver: bystander.address(), amount: 100_000n * ALGO });
  const request = { sender: wallet.address, to: evm.id, asset: ether, amount: 1n, recipient: evmAccount };
  const [nonce, deadline] = [newNonce(), new Date(Date.now() + 3_600_000)];
  const early = await algorand.buildTransfer({ ...request, nonce, deadline });
  const duplicate = await algorand.buildTransfer({ ...request, nonce });
  const signed = await wallet.signTxns(early.walletTransactions);
  const txns = signed.map((one) => algosdk.base64ToBytes(one));
  // The earlier tests have sent a few messages, so the segment ends among the last 40, which go one by one.
  for (let sent = 0; sent < SEGMENT_MESSAGES; ) {
    const count = sent < SEGMENT_MESSAGES - 40 ? 7 : 1;
    await sendMessages(count);
    sent += count;
    const { txnGroups } = await algod.simulateRawTransactions(txns).do();
    assert.equal(txnGroups[0].failureMessage, undefined, `after ${sent} other messages`);
  }
  await algorand.send(early, wallet);
  await assert.rejects(algorand.send(duplicate, wallet), { kind: 'refused' });
  const { id } = await algorand.findTransfer(wallet.address, nonce);
  assert.equal((await algorand.transfer({ ...request, nonce }, wallet)).id, id);
  assert.equal(await holding(ether), 99_999_999n);
});
