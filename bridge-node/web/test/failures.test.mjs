// What the page says when something beside the message fails, in a real browser against a fake node.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { zeroAddress, zeroHash } from 'viem';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { ACCOUNT, showAlgorand, TRANSACTION } from './fake-algorand.mjs';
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
  const page = await open(`#/message/${id}`);
  await page.getByRole('status').getByText('Failed in the gateway').waitFor(PATIENCE);
  await page.getByText('The recipient says: “<b>closed</b>”').waitFor(PATIENCE);
  await page.goto(`${node.url}/#/explorer`);
  const row = page.locator(`tr:has(a[href="#/message/${id}"])`);
  await row.getByText('Failed in the gateway').waitFor(PATIENCE);
  assert.match(await row.innerText(), /Open it to retry/);
  repair();
  await row.getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  await close(page);
});

test('the escrow stands beside the slashable stake, and is compared only at a named rate', async () => {
  const page = await open('#/escrow');
  const north = page.getByRole('region', { name: 'Locked on Northchain for Southchain' });
  await north.getByText('is worth 300 ETH on Southchain: more than the slashable stake.').waitFor(PATIENCE);
  const text = await north.innerText();
  assert.match(text, /150 ETH\s+Token\s+1,234\.5 <b>USD<\/b>\s+Slashable on Southchain\s+200 ETH/);
  assert.match(text, /rate of 2 ETH for 1 ETH comes from the message prices.*Other tokens have no known rate/);
  const south = await page.getByRole('region', { name: 'Locked on Southchain for Northchain' }).innerText();
  assert.match(south, /Slashable on Northchain\s+None\s+The validators of \w+ post no bonds/);
  assert.doesNotMatch(south, /worth/);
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

test('a transfer whose outcome cannot be found is not called unsent', async () => {
  const signer = client.fromKey(KEY)(chains);
  const [from] = await signer.request({ method: 'eth_accounts' });
  const answers = {
    eth_sendTransaction: zeroHash,
    eth_getTransactionByHash: { hash: zeroHash, from, nonce: '0x0', to: from, input: '0x12' },
    eth_getTransactionCount: '0x1',
    eth_blockNumber: '0x1',
  };
  const page = await open('#/transfer?amount=2', { request: (one) => answers[one.method] ?? signer.request(one) });
  await page.getByRole('button', { name: /^Send 2/ }).click(PATIENCE);
  await page.getByRole('heading', { name: 'Outcome unknown' }).waitFor(PATIENCE);
  assert.match(await page.getByRole('alert').innerText(), /Look it up before you repeat it/);
  await close(page);
});

test('an exception in the page after the wallet has sent a transfer does not call it unsent', async () => {
  const page = await open('#/transfer?amount=2');
  await page.route(/\/v1\/messages\?/, (route) => route.fulfill({ json: { messages: [] } }));
  await page.getByRole('button', { name: /^Send 2/ }).waitFor(PATIENCE);
  await page.evaluate(() => {
    // Safari throws if a page has replaced its address too often.
    const { history } = globalThis;
    const replace = history.replaceState.bind(history);
    history.replaceState = (state, title, url) => {
      if (url.startsWith('#/message/')) throw new Error('too many calls');
      replace(state, title, url);
    };
  });
  await page.getByRole('button', { name: /^Send 2/ }).click(PATIENCE);
  await page.getByRole('alert').getByText('too many calls').waitFor(PATIENCE);
  assert.equal(await page.getByRole('heading', { level: 1 }).innerText(), 'Outcome unknown');
  await close(page);
});

test('a transfer that succeeded without a message in its receipt is not called unsent', async () => {
  const signer = client.fromKey(KEY)(chains);
  let receipt;
  const request = (one) => {
    if (one.method === 'eth_getTransactionReceipt') return receipt;
    if (one.method !== 'eth_sendTransaction') return signer.request(one);
    const [{ from, to }] = one.params;
    receipt = { status: '0x1', transactionHash: zeroHash, from, to, logs: [] };
    return zeroHash;
  };
  const page = await open('#/transfer?amount=2', { request });
  await page.getByRole('button', { name: /^Send 2/ }).click(PATIENCE);
  await page.getByRole('alert').getByText(/succeeded/).waitFor(PATIENCE);
  assert.equal(await page.getByRole('heading', { level: 1 }).innerText(), 'Outcome unknown');
  await close(page);
});

test('the network view shows an overdue message and each endpoint’s state', async () => {
  const page = await open('#/network');
  await page.getByRole('heading', { name: 'This node sees no problem' }).waitFor(PATIENCE);
  const status = await (await fetch(`${node.url}/v1/status`)).json();
  await page.route(/\/v1\/status/, (route) => route.fulfill({ json: status }));

  status.chain.endpoints[0].state = 'healthy';
  const faulty = { url: 'http://spare.example/', state: 'wrong_chain', detail: '<b>chain 9</b>' };
  status.chain.endpoints.push({ ...faulty, active: false, failures: 0, lastError: '' });
  await page.getByRole('heading', { name: 'An RPC is faulty' }).waitFor(PATIENCE);
  await page.getByText('is in state “wrong chain”: <b>chain 9</b>').waitFor(PATIENCE);
  await page.getByText('http://127.0.0.1:8545/ (healthy)').waitFor(PATIENCE);

  const cause = { cause: 'remote_chain', chain: 31338, summary: 'it waits for chain 31338', detail: '', remedy: '' };
  status.overdue = [{ stream: '31337-31338', waitedSeconds: 75, ...cause }];
  await page.getByRole('heading', { name: 'Messages are overdue' }).waitFor(PATIENCE);
  await page.getByText('A message from Northchain to Southchain has waited for 75 s').waitFor(PATIENCE);
  assert.deepEqual(await page.locator('.streams .mood').allInnerTexts(), ['Overdue', 'Up to date']);
  await close(page);
});

test('a starting node shows no validators, and a lost quorum counts once', async () => {
  const lostQuorum = { code: 'peers', chain: 31337, component: 'any name', detail: 'any wording' };
  const starting = { code: 'start-no-epoch', component: 'any name', detail: 'any wording' };
  const page = await open('#/network');
  const [status, peers] = await Promise.all(['status', 'peers'].map(async (name) => (await fetch(`${node.url}/v1/${name}`)).json()));
  await page.route(/\/v1\/status/, (route) => route.fulfill({ json: status }));
  await page.route(/\/v1\/peers/, (route) => route.fulfill({ json: peers }));

  Object.assign(peers.sides[0], { connectedStake: '50', isEnough: false });
  status.health = [{ ...lostQuorum, ok: false, detail: `${lostQuorum.detail}, ${zeroHash}`, remedy: '' }];
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByText('Health checks (1)').click(PATIENCE);
  await page.getByText('50 % of the validator stake of Northchain is unreachable.').waitFor(PATIENCE);
  assert.equal(await page.getByRole('heading', { level: 1 }).innerText(), '1 issue needs attention');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'it fits a phone');

  status.health = [{ ...starting, ok: false, remedy: 'wait a moment' }];
  status.node.index = -1;
  await page.getByRole('heading', { name: 'This node is starting' }).waitFor(PATIENCE);
  assert.doesNotMatch(await page.locator('main').innerText(), /Validator|unreachable|Routes/);
  await close(page);
});

test('no symbol is guessed before the node has described its chain', async () => {
  const page = await open('#/network');
  await page.route(/\/v1\/deployment/, (route) => route.abort());
  await page.reload();
  await page.getByText(/with 9.9981 native tokens/).waitFor(PATIENCE);
  await close(page);
});

test('the form gives no time without a quorum, names the chain, and refuses the zero address', async () => {
  const page = await open('#/network');
  const text = 'This node reaches too few validators of chain 31338.';
  const warnings = [{ code: 'no-quorum', text, remedy: '', isFatal: false }];
  await page.route(/\/v1\/quote/, (route) => route.fulfill({ json: { fee: '1', value: '1', warnings } }));
  await page.goto(`${node.url}/#/transfer?amount=2&recipient=${zeroAddress}`);
  await page.getByText('too few validators of Southchain.').waitFor(PATIENCE);
  await page.getByText('unknown: too few validators are reachable').waitFor(PATIENCE);
  await page.getByText('It is the zero address').waitFor(PATIENCE);
  await close(page);
});

test('an ID that no message can have is not waited for', async () => {
  const page = await open('#/message/1-2-3');
  await page.getByText('This node does not list chain 1.').waitFor(PATIENCE);
  await page.goto(`${node.url}/#/message/0x1234`);
  await page.getByRole('heading', { name: 'Message 0x1234' }).waitFor(PATIENCE);
  await page.getByRole('alert').waitFor(PATIENCE);
  await close(page);
});

test('the network view shows the coverage of the node’s own chain', async () => {
  const page = await open('#/network');
  const note = page.getByRole('region', { name: 'Northchain' }).locator('.coverage');
  const shows = (text) => note.and(page.getByText(text, { exact: true })).waitFor(PATIENCE);
  await shows("The validators post separate bonds, so the set is independent of the chain's consensus.");
  assert.equal(await page.locator('.coverage').count(), 1);
  const status = await (await fetch(`${node.url}/v1/status`)).json();
  await page.route(/\/v1\/status/, (route) => route.fulfill({ json: status }));

  const half = "50 % of the chain's stake runs a bridge node";
  status.coverage = { state: 'known', source: 'sonic_sfc', share: 0.5, isBelowTwoThirds: true, summary: half };
  await shows(`${half}. That is less than two thirds, so the bridge is weaker than its chain.`);
  await page.getByRole('heading', { name: 'This node sees no problem' }).waitFor(PATIENCE);

  const unknown = "share of the chain's stake that runs a bridge node is unknown: the last read failed";
  status.coverage = { state: 'unknown', source: 'custom', isBelowTwoThirds: false, summary: `the ${unknown}` };
  await shows(`The ${unknown}. The weights come from an unverified custom adapter.`);
  await close(page);
});

test('the form words a long wait as the rate limit’s warning does', async () => {
  const page = await open('#/transfer');
  await page.route(/\/v1\/quote/, async (route) => {
    const quote = await (await route.fetch()).json();
    await route.fulfill({ json: { ...quote, limitSeconds: 527_798 } });
  });
  await page.getByLabel('Amount').fill('1200');
  await page.getByText('6 days and 3 hours, because of the rate limit').waitFor(PATIENCE);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await close(page);
});

test('the form promises no time while a message is overdue, and adds a rate limit’s wait', async (t) => {
  t.after(() => (node.settings.isOverdue = false));
  const page = await open('#/transfer?amount=1200');
  await page.getByText('about 13 seconds, because of the rate limit').waitFor(PATIENCE);
  node.settings.isOverdue = true;
  await page.getByText('A message is overdue after 75 seconds').waitFor(PATIENCE);
  assert.match(await page.locator('dt:text-is("Estimated time") + dd').innerText(), /^unknown:/);
  await close(page);
});

/** Returns the deployment as a node reads it while Southchain does not answer. */
async function readWithoutSouthchain() {
  const whole = await (await fetch(`${node.url}/v1/deployment`)).json();
  const tokens = whole.tokens.map((token) => ({
    ...token,
    at: token.at.filter(({ chain }) => chain === 31337 || chain === token.home.chain),
  }));
  return { ...whole, tokens, isComplete: false };
}

test('an incomplete token list is called so, and no other token or direction is chosen', async () => {
  const page = await open('#/network');
  const json = await readWithoutSouthchain();
  await page.route(/\/v1\/deployment/, (route) => route.fulfill({ json }));
  for (const query of ['', '&token=ETH', `&token=0x${'0'.repeat(40)}`]) {
    await page.goto(`${node.url}/#/transfer?amount=1${query}`);
    await page.reload();
    assert.equal(await page.getByLabel('Token', { exact: true }).inputValue(PATIENCE), '');
    assert.equal(await page.getByLabel('From', { exact: true }).inputValue(), '31337');
    await page.getByText('The token list may be incomplete.').waitFor(PATIENCE);
    assert.doesNotMatch(await page.locator('form').innerText(), /not supported|No token is supported/);
  }
  await close(page);
});

test('an open form keeps its tokens while a chain does not answer', async () => {
  const page = await open('#/network');
  await page.clock.install();
  await page.goto(`${node.url}/#/transfer?amount=1`);
  await page.reload();
  const select = page.getByLabel('Token', { exact: true });
  const known = await select.innerText(PATIENCE);
  const json = await readWithoutSouthchain();
  // A native token that only its wrapped token names gets a placeholder.
  json.chains[0].nativeToken.symbol = 'C31337';
  let polls = 0;
  await page.route(/\/v1\/deployment/, (route) => route.fulfill({ json }).then(() => polls++));
  // The second poll shows that the page has handled the first response.
  while (polls < 2) await page.clock.fastForward(15_000);
  assert.equal(await select.innerText(), known);
  assert.equal(await select.inputValue(), `0x${'0'.repeat(40)}`);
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

test('a bridge with Algorand opens on the explorer, and uses Algorand’s notation', async () => {
  const page = await openPage(browser, node.url);
  await showAlgorand(page, node.url);
  await page.getByText('This bridge carries messages, but no tokens.').waitFor(PATIENCE);
  assert.deepEqual(await page.locator('header nav a').allInnerTexts(), ['Explorer', 'Network']);
  for (const [text, kind, row] of [
    ['1004', 'application', 'application 1004'],
    [ACCOUNT, 'account', '0xc1c1'],
    [TRANSACTION, 'transaction', '0xc1c1'],
  ]) {
    await page.goto(`${node.url}/#/explorer/${text}`);
    await page.getByRole('heading', { name: `Messages of this ${kind}` }).waitFor(PATIENCE);
    await page.locator('[data-label="Recipient"]').getByText(row).waitFor(PATIENCE);
  }
  await page.getByRole('link', { name: '31337-31338-1' }).click();
  await page.getByText('0.13004 ALGO').waitFor(PATIENCE);
  for (const path of [`address/${ACCOUNT}`, `tx/${TRANSACTION}`])
    assert.equal(await page.locator(`a[href="https://northchain.example/${path}"]`).count(), 1);
  assert.deepEqual(await page.getByText('Gas used on').allInnerTexts(), ['Gas used on Southchain']);
  await page.goto(`${node.url}/#/network`);
  await page.getByText('with 12.5 ALGO').getByTitle(ACCOUNT).waitFor(PATIENCE);
  await close(page);
});

test('a failure on Algorand does not blame the recipient, and names the claim that a long payload needs', async () => {
  const error = { name: 'Error', text: 'the application failed with: the payload is too long', data: '0x' };
  for (const needsClaim of [false, true]) {
    const page = await openPage(browser, node.url);
    await showAlgorand(page, node.url, { state: 'failed', status: 'failed', outcome: 'failed', wantsReceipt: true, error, isReportedByClaim: needsClaim });
    await page.goto(`${node.url}/#/message/31338-31337-1`);
    await page.getByText('“the payload is too long”').waitFor(PATIENCE);
    const text = await page.locator('body').innerText();
    assert.match(text, /The Inbox or the recipient says/);
    assert.equal(text.includes('mallard claim 31338-31337-1'), needsClaim);
    assert.doesNotMatch(text, /Sender notified/);
    assert.equal(text.includes('Notification'), !needsClaim);
    await close(page);
  }
});

test('the sender counts as notified only once it has handled the response', async () => {
  const stages = ['sent', 'executed', 'receipt'].map((stage) => ({ stage, millis: Date.now() }));
  for (const untakenAnswer of ['31337-31338-1', undefined]) {
    const page = await openPage(browser, node.url);
    await showAlgorand(page, node.url, { state: 'receipt', status: 'failed', outcome: 'failed', wantsReceipt: true, stages, untakenAnswer });
    await page.goto(`${node.url}/#/message/31338-31337-1`);
    await page.getByText('Its recipient gave no reason').first().waitFor(PATIENCE);
    assert.equal((await page.locator('body').innerText()).includes('Sender notified'), !untakenAnswer);
    await close(page);
  }
});

test('an open page follows the claim of a cancelled payout', async () => {
  const error = { name: 'Cancelled', text: 'the delayed payout was cancelled' };
  const account = `0x${'7'.repeat(40)}`;
  const token = { homeChain: 31338, homeToken: account };
  const stages = ['sent', 'executed'].map((stage) => ({ stage, millis: Date.now() }));
  const transfer = { token, amount: '1', sender: account, recipient: account, refundTo: account };
  const page = await openPage(browser, node.url);
  await showAlgorand(page, node.url, { state: 'failed', status: 'cancelled', error, transfer, stages });
  await page.goto(`${node.url}/#/message/31338-31337-1`);
  for (const [claim, text] of [
    [undefined, 'Payout cancelled'],
    ['delayed', 'mallard release 31338-31337-1'],
    ['refunded', 'A claim has refunded the tokens'],
  ]) {
    transfer.claim = claim;
    await page.locator('.state').getByText(text).waitFor(PATIENCE);
  }
  await close(page);
});

test('an oversized transfer to Algorand names its claim, and is not shown as refunded', async () => {
  const error = { name: 'Error', text: 'the application failed with: the payload is too long', data: '0x' };
  const account = `0x${'7'.repeat(40)}`;
  const token = { homeChain: 31338, homeToken: account };
  const transfer = { token, amount: '1', sender: account, recipient: account, refundTo: account };
  const stages = ['sent', 'executed', 'receipt'].map((stage) => ({ stage, millis: Date.now() }));
  const page = await openPage(browser, node.url);
  await showAlgorand(page, node.url, { state: 'failed', status: 'failed', outcome: 'failed', error, transfer, stages, isReportedByClaim: true });
  await page.goto(`${node.url}/#/message/31338-31337-1`);
  await page.getByText('“the payload is too long”').waitFor(PATIENCE);
  const text = await page.locator('.state').innerText();
  assert.match(text, /^Failed on Algorand.*refunded only by a claim: mallard claim 31338-31337-1$/s);
  await close(page);
});

test('the client addresses applications on Algorand, but does not sign there', async () => {
  const recipient = client.applicationAddress(1004);
  assert.equal(recipient, `0x${'3ec'.padStart(40, '0')}`);
  for (const wrong of [0, -1, 1.5, 2 ** 53, 2n ** 63n, ACCOUNT])
    assert.throws(() => client.applicationAddress(wrong), { kind: 'refused' });
  const mallard = await client.connect(node.url, { wallet: client.fromKey(KEY) });
  mallard.deployment.chains[0].family = 'algorand';
  await assert.rejects(mallard.send({ from: 31337, to: 31338, recipient, payload: '0x', gas: 50_000 }), /cannot sign/);
});
