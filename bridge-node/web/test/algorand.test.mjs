// Transfers with Algorand, by the client and in a real browser, against a fake node and a fake algod.
import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import {
  base64ToBytes,
  decodeSignedTransaction,
  encodeUnsignedSimulateTransaction,
  generateAccount,
  getApplicationAddress,
} from 'algosdk';
import { build } from 'esbuild';
import { bytesToHex, decodeFunctionData, getAddress, keccak256, parseEther, slice, zeroAddress } from 'viem';
import { generatePrivateKey } from 'viem/accounts';
import { checkLayout, closePage, connectAlgorandWallet, fill, openForm, press, walletOf } from './algorand-wallets.mjs';
import { importClient, startBrowser } from './browser.mjs';
import { checked } from './checked-wallet.mjs';
import { ALGORAND, EVM, startFakeAlgod, WRAPPED_ETHER } from './fake-algod.mjs';
import { startFakeNode } from './fake-node.mjs';

const { connect, fromKey } = await importClient();
const { connectAlgorand, newNonce } = await importClient('algorand/index.js');
const [holder, signer] = [generateAccount(), generateAccount()];
const ADDRESS = `${holder.addr}`;
const INBOUND = { from: EVM, to: ALGORAND, token: zeroAddress, amount: parseEther('1.123456789'), recipient: ADDRESS };
const OUTBOUND = { sender: ADDRESS, to: EVM, asset: 0, amount: 5n, recipient: `0x${'c1'.repeat(20)}`, nonce: newNonce() };
const FIRST = `${ALGORAND}-${EVM}-1`;
let browser, node, fake, mallard, algorand, wallet, evmWallet, evmCalls;

before(async () => ([browser, node] = await Promise.all([startBrowser(), startFakeNode()])));
after(() => Promise.all([browser?.close(), node?.close()]));
afterEach(() => fake.close());

beforeEach(async () => {
  fake = await startFakeAlgod(node.url);
  const reader = await connect(fake.url);
  const key = fromKey(generatePrivateKey())(reader.deployment.chains);
  evmCalls = [];
  evmWallet = {
    request(request) {
      if (request.method === 'eth_sendTransaction')
        evmCalls.push(decodeFunctionData({ abi: reader.deployment.abi.bridge, data: request.params[0].data }).args);
      return key.request(request);
    },
  };
  mallard = reader.withWallet(checked(evmWallet));
  algorand = await connectAlgorand(mallard, ALGORAND);
  wallet = walletOf(holder, signer);
});

test('only the Algorand entry point imports algosdk', async () => {
  const importsSdk = async (entry) => {
    const entryPoints = [fileURLToPath(new URL(`../../target/web/client/${entry}`, import.meta.url))];
    const { metafile } = await build({ entryPoints, bundle: true, packages: 'external', write: false, metafile: true });
    return Object.values(metafile.inputs).some(({ imports }) => imports.some(({ path }) => path === 'algosdk'));
  };
  assert.deepEqual([await importsSdk('index.js'), await importsSdk('algorand/index.js')], [false, true]);
});

test('a transfer to Algorand carries the whole address, and is rounded down with a warning', async () => {
  fake.state.isOptedIn = true;
  const codes = [];
  await mallard.transfer(INBOUND, { onWarning: ({ code }) => codes.push(code) });
  const key = bytesToHex(holder.addr.publicKey);
  const expected = [getAddress(slice(keccak256(key), 12)), parseEther('1.12345678'), 0n, 20_000, key];
  assert.deepEqual(evmCalls[0].slice(2, 7), expected);
  assert.deepEqual(codes, ['amount-rounded']);
  assert.match(`${await mallard.maxAmount(INBOUND)}`, /^9\d{8}0{10}$/);
});

test('a transfer that cannot arrive as requested does not reach the wallet', async () => {
  const refuses = (change, message) => assert.rejects(mallard.transfer({ ...INBOUND, ...change }), { message });
  for (let i = 0; i < ADDRESS.length; i++)
    await refuses({ recipient: [...ADDRESS].with(i, ADDRESS[i] === 'B' ? 'C' : 'B').join('') }, /checksum/);
  await refuses({ recipient: ADDRESS.slice(1) }, /57 characters/);
  await refuses({ recipient: OUTBOUND.recipient }, /no Algorand address/);
  await refuses({ recipient: undefined }, /no Algorand address/);
  await refuses({ to: EVM }, /does not begin with 0x/);
  await refuses({ call: { gas: 50_000 } }, /cannot have a call/);
  await refuses({}, /not opted in/);
  Object.assign(fake.state, { isOptedIn: true, quote: { amount: `${parseEther('2')}` } });
  await refuses({}, /quotes an amount/);
  assert.deepEqual(evmCalls, []);
});

test('a group pays only the TokenBridge, lasts 1,000 rounds, and names the signer of a rekeyed account', async () => {
  fake.state.authAddr = `${signer.addr}`;
  const group = await algorand.buildTransfer({ ...OUTBOUND, asset: WRAPPED_ETHER });
  const [, { payment }, { assetTransfer }, call] = group.transactions;
  const escrow = getApplicationAddress(1004);
  assert.deepEqual([payment.receiver, payment.amount], [escrow, 300_000n]);
  assert.deepEqual([assetTransfer.receiver, assetTransfer.amount, assetTransfer.assetIndex], [escrow, 5n, 1010n]);
  assert.equal(call.lastValid - call.firstValid, 1000n);
  assert.deepEqual(group.walletTransactions.map(({ authAddr }) => authAddr), Array(4).fill(`${signer.addr}`));
  assert.equal(await algorand.maxAmount(OUTBOUND), 50_000_000n - 300_000n - group.networkFee);
});

for (const [name, state, change, expected] of [
  ['another network', { params: { 'genesis-hash': `${'B'.repeat(42)}A=` } }, {}, { kind: 'wrong-chain' }],
  ['an excessive fee', { params: { fee: 5000 } }, {}, { message: /over 1 ALGO/ }],
  ['a private algod', { needsToken: true }, {}, { message: /API token/, remedy: /public-rpc/ }],
  ['a proxy’s 404', { noBox: 'Not Found' }, {}, { kind: 'chain-away' }],
  ['a failed simulation', { failure: 'overspend (account …)' }, {}, { kind: 'balance' }],
  ['a missing nonce', {}, { nonce: undefined }, { message: /“nonce”/ }],
  ['a missing recipient', {}, { recipient: undefined }, { message: /“recipient”/ }],
  ['a recipient of the wrong family', {}, { recipient: ADDRESS }, { message: /does not begin with 0x/ }],
  ['an amount beyond 64 bits', {}, { amount: 2n ** 64n }, { message: /out of range/ }],
  ['an unknown asset', {}, { asset: 7 }, { message: /asset 7/ }],
]) {
  test(`nothing is signed on Algorand after ${name}`, async () => {
    Object.assign(fake.state, state);
    await assert.rejects(algorand.transfer({ ...OUTBOUND, ...change }, wallet), expected);
    assert.deepEqual(wallet.requests, []);
  });
}

test('a transfer from Algorand overrides only the risk that it names', async () => {
  const warning = { code: 'escrow-short', text: 'It is short.', remedy: '', isFatal: true, isAcceptable: true };
  fake.state.quote = { warnings: [warning] };
  await assert.rejects(algorand.transfer(OUTBOUND, wallet, { accept: ['paused'] }), { kind: 'refused', warning });
  assert.deepEqual(wallet.requests, []);
  assert.equal((await algorand.transfer(OUTBOUND, wallet, { accept: ['escrow-short'] })).id, FIRST);
});

test('every transaction names its network and its sender, so that no switch in the wallet redirects it', async () => {
  const { genesisHash } = mallard.deployment.chains[1];
  const groups = [await algorand.buildTransfer(OUTBOUND), await algorand.buildOptIn(ADDRESS, WRAPPED_ETHER)];
  for (const one of groups.flatMap(({ transactions }) => transactions))
    assert.deepEqual([Buffer.from(one.genesisHash).toString('base64'), `${one.sender}`], [genesisHash, ADDRESS]);
});

test('a group that the wallet has changed or rejected is not submitted', async () => {
  const failsAs = (kind, signTxns) => assert.rejects(algorand.transfer(OUTBOUND, { signTxns }), { kind });
  const other = await algorand.buildTransfer({ ...OUTBOUND, amount: 6n });
  await failsAs('refused', () => wallet.signTxns(other.walletTransactions));
  await failsAs('refused', async (group) => group.map(() => null));
  for (const change of [
    () => 'not a transaction',
    (signed) => Uint8Array.of(...signed, ...signed),
    (signed) => encodeUnsignedSimulateTransaction(decodeSignedTransaction(signed).txn),
  ])
    await failsAs('refused', async (group) => (await wallet.signTxns(group)).map(base64ToBytes).map(change));
  await failsAs('rejected', () => Promise.reject({ code: 4001 }));
  await failsAs('unknown', () => Promise.reject({ code: 4000 }));
  assert.equal(fake.state.boxes.size, 0);
});

test('a wallet without ARC-1’s optional authAddr signs for a rekeyed account that it knows', async () => {
  const authAddr = (fake.state.authAddr = `${signer.addr}`);
  const signTxns = (group) =>
    group[0].authAddr ? Promise.reject({ code: 4200 }) : wallet.signTxns(group.map(({ txn }) => ({ txn, authAddr })));
  assert.equal((await algorand.transfer(OUTBOUND, { signTxns })).id, FIRST);
});

test('ARC-1’s refusals are no unknown outcome, also if they are thrown at once', async () => {
  fake.state.authAddr = `${signer.addr}`;
  for (const [code, kind] of Object.entries({ 4001: 'rejected', 4100: 'rejected', 4200: 'refused', 4201: 'refused' })) {
    const signTxns = () => {
      throw Object.assign(new Error('no'), { code: Number(code) });
    };
    await assert.rejects(algorand.transfer(OUTBOUND, { signTxns }), { kind });
  }
});

test('lost requests, lost responses and retries send once', async () => {
  Object.assign(fake.state, { lostRequests: 1, losesResponses: true });
  for (let attempt = 0; attempt < 2; attempt++) assert.equal((await algorand.transfer(OUTBOUND, wallet)).id, FIRST);
  await assert.rejects(algorand.transfer({ ...OUTBOUND, amount: 6n }, wallet), { kind: 'replaced' });
  assert.deepEqual([wallet.requests.length, fake.state.boxes.size], [1, 1]);
});

test('the page loads algosdk only for the opt-in, and shows the rounding before it sends', async () => {
  const page = await openForm(browser, fake.url, evmWallet, wallet, { from: EVM, amount: '1.123456789' });
  const hasSdk = () => page.evaluate(() => performance.getEntries().some(({ name }) => name.includes('/algorand-')));
  await connectAlgorandWallet(page);
  await page.getByText('Your account must opt in to ETH first.').waitFor();
  await page.getByText('It is rounded down.').waitFor();
  assert.ok(await page.getByRole('button', { name: /^Send/ }).isDisabled());
  await checkLayout(page, 'fake');
  assert.equal(await hasSdk(), false);
  await press(page, 'Opt in to ETH');
  await press(page, 'Send 1.12345678 ETH');
  await page.waitForURL(/#\/message\//);
  assert.equal(await hasSdk(), true);
  assert.equal(evmCalls[0][3], parseEther('1.12345678'));
  await closePage(page);
});

test('the page refuses a smart account as recipient until that risk is accepted, and shows stake in whole ALGO', async () => {
  const safe = { request: (request) => (request.method === 'eth_getCode' ? '0x6080' : evmWallet.request(request)) };
  const page = await openForm(browser, fake.url, safe, wallet, { from: ALGORAND, amount: '2.5' });
  await connectAlgorandWallet(page);
  await page.getByText('Your smart account may not exist on Northchain.').waitFor();
  await page.getByText(/^Balance:/).waitFor();
  const choice = page.getByRole('checkbox', { name: /smart-account-missing/ });
  await choice.check();
  await page.getByRole('button', { name: 'Send 2.5 ALGO', disabled: false }).waitFor();
  await choice.uncheck();
  await page.getByRole('button', { name: 'Send 2.5 ALGO', disabled: true }).waitFor();
  await page.getByRole('link', { name: 'Escrow' }).click();
  const escrow = page.getByRole('region', { name: 'Locked on Northchain for Algorand' });
  assert.match(await escrow.innerText(), /Slashable on Algorand\s+200 ALGO.*worth 300 ALGO/s);
  await closePage(page);
});

test('the page keeps its nonce across a reload until it has shown the transfer', async () => {
  const fields = { from: ALGORAND, token: 0, amount: '2.5' };
  const page = await openForm(browser, fake.url, evmWallet, wallet, fields);
  await connectAlgorandWallet(page);
  const signed = new Promise((resolve) => (wallet.onSigned = (group) => new Promise(() => resolve(group))));
  await press(page, 'Send 2.5 ALGO');
  const firstAttempt = await signed;
  await page.reload();
  // The first attempt arrives while the second is being signed.
  wallet.onSigned = () => fake.submit(firstAttempt);
  await press(page, 'Send 2.5 ALGO');
  await page.waitForURL(`**/#/message/${FIRST}`);
  assert.equal(fake.state.boxes.size, 1);
  wallet.onSigned = undefined;
  await fill(page, fields);
  await press(page, 'Send 2.5 ALGO');
  await page.waitForURL(`**/#/message/${ALGORAND}-${EVM}-2`);
  assert.equal(wallet.requests[2][2].payment.amount, 2_500_000n);
  await closePage(page);
});

test('an open form keeps its assets while the node cannot list them', async () => {
  const page = await openForm(browser, fake.url, evmWallet, wallet, {});
  await page.clock.install();
  await fill(page, { from: EVM, amount: '1' });
  await page.getByText(`Asset ${WRAPPED_ETHER}`).waitFor();
  const [ether, algo] = mallard.deployment.tokens;
  const json = { ...mallard.deployment, isComplete: false, tokens: [{ ...ether, assets: undefined }, algo] };
  let polls = 0;
  await page.route('**/v1/deployment', (route) => route.fulfill({ json }).then(() => polls++));
  // The second poll shows that the page has handled the first response.
  while (polls < 2) await page.clock.fastForward(15_000);
  assert.equal(await page.getByRole('button', { name: /^Send/ }).innerText(), 'Send 1 ETH');
  await closePage(page);
});

test('the form recovers if Lute’s window is closed before it has loaded', async () => {
  const page = await openForm(browser, fake.url, evmWallet, wallet, { from: ALGORAND, amount: '2.5' });
  await connectAlgorandWallet(page, 'Lute');
  await page.context().route('https://lute.app/sign', (route) => route.fulfill({ body: 'Loading' }), { times: 1 });
  await press(page, 'Send 2.5 ALGO');
  const [popup] = await Promise.all([page.waitForEvent('popup'), press(page, 'Open Lute')]);
  await popup.close();
  assert.ok(await page.getByRole('dialog').isVisible(), 'nothing can cancel the request');
  await press(page, 'Close');
  await page.getByText('The request was cancelled.').waitFor();
  await press(page, 'Send 2.5 ALGO');
  await press(page, 'Open Lute');
  await page.waitForURL(`**/#/message/${FIRST}`);
  assert.equal(wallet.requests.length, 1);
  await closePage(page);
});

test('Max says so if only dust is left', async () => {
  const token = `0x${'d0'.repeat(20)}`;
  const place = { chain: EVM, address: token };
  const duck = { ...mallard.deployment.tokens[0], symbol: 'DUCK', home: place, at: [place] };
  Object.assign(fake.state, { isOptedIn: true, quote: { balance: '5' } });
  const page = await openForm(browser, fake.url, evmWallet, wallet, {});
  await page.route('**/v1/deployment', (route) => route.fulfill({ json: { ...mallard.deployment, tokens: [duck] } }));
  await fill(page, { from: EVM, token, recipient: ADDRESS });
  await press(page, 'Max');
  assert.match(await page.locator('form').getByRole('alert').innerText(), /below 0\.00000001 DUCK/);
  await closePage(page);
});
