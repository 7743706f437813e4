// A USDT-style token, smart accounts and the ERC-7786 gateway, against the real network in MALLARD_NETWORK.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { decodeAbiParameters, decodeFunctionData, encodeFunctionData, erc20Abi, parseAbi, parseEther } from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { installRealAccounts, REAL_KINDS } from './real-accounts.mjs';
import { call, joinRealWorld } from './real-world.mjs';
import { installAccounts, randomAddress } from './smart-wallets.mjs';

const AMOUNT = 10_000_001n;
const PATIENCE = { timeout: 60_000 };
let world, mallard, accounts, real, transfer, browser, page, pageWallet;

before(async () => {
  world = await joinRealWorld(process.env.MALLARD_NETWORK);
  mallard = await (await importClient()).connect(world.url);
  const { from, to } = world.ways[0];
  const source = mallard.deployment.chains.find(({ id }) => id === from);
  accounts = await installAccounts(source);
  transfer = { from: BigInt(from), to: BigInt(to), token: accounts.token, amount: AMOUNT, recipient: randomAddress() };
  // The page is open before the token is registered.
  [browser, pageWallet, real] = await Promise.all([
    startBrowser(),
    accounts.open('user-operation', parseEther('1')),
    installRealAccounts(source, accounts),
  ]);
  page = await openPage(browser, world.url, pageWallet);
  await page.getByLabel('Amount').waitFor(PATIENCE);
  await world.register(accounts.token, 'Strict dollar', 'USDS', 6);
});

after(() => browser?.close());

function approvalsOf({ requests }) {
  const calls = requests.flat().filter(({ to }) => to === accounts.token);
  return calls.map(({ data }) => decodeFunctionData({ abi: erc20Abi, data }).args[1]);
}

/** Checks that the message is the account's, and that its balance has lost only the amount and the fee. */
async function sendChecked(wallet, request, wei) {
  const before = await real.balanceOf(wallet.account);
  const message = await mallard.withWallet(wallet).transfer(request);
  const spent = before - (await real.balanceOf(wallet.account));
  for await (const { outcome } of message.stages()) if (outcome) break;
  const { outcome, sourceTransaction } = await message.now();
  assert.deepEqual([outcome, sourceTransaction], ['executed', message.transaction]);
  const { fee, transferSender } = await mallard.details(message);
  assert.deepEqual([transferSender, spent], [wallet.account, wei + BigInt(fee)]);
  assert.ok(wallet.values.at(-1) > spent, 'no excess was sent');
}

describe('tokens, one of which needs its allowance reset', { concurrency: true }, () => {
  for (const kind of ['key', 'safe', 'safe-app', 'user-operation', 'batch', 'sponsored', 'opaque']) {
    test(`cross from an account of the kind ${kind}`, async () => {
      // A smart account has the bridge's fee and nothing for gas. The fee may rise while the others send.
      const wei = kind === 'key' ? parseEther('1') : 2n * BigInt((await mallard.quote(transfer)).value);
      const wallet = await accounts.open(kind, wei);
      const steps = [];
      const onStep = ({ step, isReset }) => steps.push(isReset ? `${step} zero` : step);
      const message = await mallard.withWallet(wallet).transfer(transfer, { onStep });
      const approving = kind === 'batch' ? [] : ['allow zero', 'allowing zero', 'allow', 'allowing'];
      assert.deepEqual(steps, [...approving, 'confirm', 'sent']);
      assert.deepEqual(approvalsOf(wallet), [0n, AMOUNT]);
      assert.equal(await accounts.allowanceOf(wallet.account), 0n);
      const { outcome, sourceTransaction } = await message.outcome();
      assert.equal(outcome, 'executed');
      assert.equal(sourceTransaction, message.transaction);
      assert.equal((await mallard.details(message)).transferSender, wallet.account);
    });
  }

  // The makers' own contracts.
  for (const kind of REAL_KINDS) {
    test(`${kind} sends the token, gets the excess fee back, and hears of a failed call`, async () => {
      const wallet = await real.open(kind, parseEther('1'));
      await sendChecked(wallet, transfer, 0n);
      assert.equal(await accounts.allowanceOf(wallet.account), 0n);
      const failing = mallard.withWallet(Object.assign(wallet, { isFailing: true }));
      await assert.rejects(failing.transfer({ ...transfer, token: world.ways[0].token }), { message: /transaction.* failed/ });
    });

    test(`${kind} sends the native token, and receives it back`, async () => {
      const [wallet, key, amount] = [await real.open(kind, parseEther('1')), generatePrivateKey(), parseEther('0.1')];
      const { from, to, token } = world.ways[0];
      const [recipient, there] = [privateKeyToAddress(key), mallard.deployment.chains.find(({ id }) => id === to)];
      await sendChecked(wallet, { from, to, token, amount, recipient }, amount);
      await call(there.rpc, 'anvil_setBalance', [recipient, '0xde0b6b3a7640000']);
      const holder = mallard.withWallet((await importClient()).fromKey(key)([there]));
      const before = await real.balanceOf(wallet.account);
      const back = { from: to, to: from, token: world.coinThere, amount, recipient: wallet.account };
      const message = await holder.transfer(back, { accept: ['recipient-is-a-contract'] });
      for await (const { outcome } of message.stages()) if (outcome) break;
      assert.equal(await real.balanceOf(wallet.account), before + amount);
    });
  }
});

describe('a call that fails inside a successful transaction', { concurrency: true }, () => {
  for (const kind of ['safe', 'user-operation', 'batch', 'sponsored']) {
    test(`is an error for an account of the kind ${kind}`, async () => {
      const wallet = Object.assign(await accounts.open(kind, parseEther('2')), { isFailing: true });
      const coins = { ...transfer, token: world.ways[0].token };
      await assert.rejects(mallard.withWallet(wallet).transfer(coins), { kind: 'refused', message: /failed/ });
    });
  }
});

test('a smart account asks a contract, and the details have the result', async () => {
  const wallet = await accounts.open('user-operation', parseEther('1'));
  const payload = encodeFunctionData({ abi: erc20Abi, functionName: 'decimals' });
  const { from, to } = transfer;
  const question = { from, to, recipient: world.tokenThere, payload, gas: 50_000, flags: 8 };
  const message = await mallard.withWallet(wallet).send(question);
  for await (const { sender, deliveryTransaction } of message.stages()) {
    assert.equal(sender, wallet.account);
    if (deliveryTransaction) break;
  }
  const details = await mallard.details(message);
  assert.deepEqual([details.payload, details.gasLimit, details.source.messages], [payload, 50_000, 2]);
  assert.deepEqual(decodeAbiParameters([{ type: 'uint8' }], details.result), [18]);
  assert.equal((await mallard.messageOf(message.transaction, from, undefined, wallet.account)).id, message.id);
});

test('an open page learns of the token, and follows the smart account’s own transfer', async () => {
  await page.locator('header').getByRole('button', { name: 'Connect wallet' }).click();
  await page.getByRole('button', { name: 'Test wallet' }).click();
  await page.getByLabel('Token', { exact: true }).selectOption({ label: 'USDS' }, PATIENCE);
  await page.getByLabel('Amount').fill('12.000001');
  // The account exists only on the source, so it cannot be the recipient.
  await page.getByRole('checkbox', { name: /recipient-only-on-source/ }).waitFor(PATIENCE);
  assert.ok(await page.locator('button.main').isDisabled());
  const toItself = mallard.withWallet(pageWallet).transfer({ ...transfer, recipient: undefined });
  await assert.rejects(toItself, ({ warning }) => warning.code === 'recipient-only-on-source');
  await page.getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel(/^Recipient address on/).fill(transfer.recipient);
  await page.getByRole('button', { name: 'Send 12.000001 USDS' }).click(PATIENCE);
  await page.getByRole('status').getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  assert.deepEqual(approvalsOf(pageWallet), [0n, 12_000_001n]);
  const [id] = /\d+-\d+-\d+/.exec(new URL(page.url()).hash);
  assert.equal((await mallard.details(id)).transferSender, pageWallet.account);
  // The third party's copy names this account for its refund, and is not listed.
  await page.getByRole('link', { name: 'Transfer', exact: true }).click();
  const links = page.getByRole('list', { name: 'Your transfers' }).getByRole('link');
  await links.first().waitFor(PATIENCE);
  assert.deepEqual(await links.evaluateAll((all) => all.map(({ hash }) => hash)), [`#/message/${id}`]);
  assert.deepEqual(page.mistakes, []);
});

test('a message that the gateway stores shows as failed, and is retried there', async () => {
  const { from, to } = world.ways[0];
  const [here, there] = [from, to].map((id) => mallard.deployment.chains.find((chain) => chain.id === id));
  const wallet = (await importClient()).fromKey(world.key)([here, there]);
  const [account] = await wallet.request({ method: 'eth_accounts' });
  const abi = parseAbi(['function deposit(address) payable', 'function sendMessage(bytes, bytes, bytes[]) payable']);
  const send = (functionName, args, value) => {
    const data = encodeFunctionData({ abi, functionName, args });
    return wallet.request({ method: 'eth_sendTransaction', params: [{ to: here.gateway, data, value, gas: '0x7a120' }] });
  };
  const application = randomAddress();
  await send('deposit', [account], parseEther('0.1'));
  const hash = await send('sendMessage', [`0x0001000002${to.toString(16)}14${application.slice(2)}`, '0x1234', []]);
  const tab = await openPage(browser, world.url, wallet);
  await tab.goto(`${world.url}/#/message/${hash}?from=${from}`);
  await tab.getByText('The ERC-7786 gateway stores it without a deadline.').waitFor(PATIENCE);
  const shown = await tab.locator('dt:text-is("Receiving application") + dd').textContent();
  assert.ok(shown.toLowerCase().startsWith(application), shown);
  const [id] = /\d+-\d+-\d+/.exec(new URL(tab.url()).hash);
  const report = await world.type('message', id);
  assert.match(report, RegExp(`^message ${id}: failed in the gateway\\n[^]*mallard gateway retry ${id}`));
  await tab.goto(`${world.url}/#/explorer/${hash}`);
  await tab
    .getByRole('row', { name: /Failed in the gateway.*Open it to retry/ })
    .getByRole('link', { name: id })
    .click(PATIENCE);
  await call(there.rpc, 'anvil_setCode', [application, '0x60045f5f3760205ff3']); // returns the selector of any call
  await tab.locator('header').getByRole('button', { name: 'Connect wallet' }).click();
  await tab.getByRole('button', { name: 'Test wallet' }).click();
  await tab.getByRole('button', { name: 'Retry' }).click(PATIENCE);
  await tab.getByRole('status').getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  assert.deepEqual(tab.mistakes, []);
});
