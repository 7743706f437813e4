// The explorer in a real browser, against a fake node whose listings lack the other chain's facts, as real ones do.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { closePage } from './algorand-wallets.mjs';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { startFakeNode } from './fake-node.mjs';

const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const RECIPIENT = '0x70997970c51812dc3a010c7d01b50e0d17dc79c8';
const MINUTE = 60_000;
/** The fake node delays and rejects transfers of these amounts. */
const [DELAYED, REJECTED] = [1200, 13];
let browser;

before(async () => (browser = await startBrowser()));
after(() => browser?.close());

const outgoing = (amount, age) => [0, 1, 0, amount, age, RECIPIENT];
const incoming = (amount, age) => [1, 0, 0, amount, age];
const column = (page, name) => page.locator(`td[data-label="${name}"]`);

async function open(t, hash, history, settings) {
  const node = await startFakeNode({ history });
  t.after(() => node.close());
  Object.assign(node.settings, settings);
  const { connect, fromKey } = await importClient();
  const page = await openPage(browser, node.url, fromKey(KEY)((await connect(node.url)).deployment.chains));
  t.after(() => closePage(page));
  await page.goto(`${node.url}/${hash}`);
  return { node, page };
}

/** Overrides fields of the node's only message. Returns a function that restores them, except in its events. */
async function serveMessage({ node, page }, fieldsOf) {
  const known = await (await fetch(`${node.url}/v1/messages/31337-31338-1`)).json();
  const listed = { ...known, ...fieldsOf(known) };
  let read = listed;
  await page.route(/\/v1\/messages\?/, (route) => route.fulfill({ json: { messages: [read] } }));
  await page.route(`**/${known.id}/events*`, (route) => route.fulfill({ body: `data: ${JSON.stringify(listed)}\n\n` }));
  await page.route(RegExp(`/v1/messages/${known.id}\\??$`), (route) => route.fulfill({ json: read }));
  await page.reload();
  return () => (read = known);
}

const HELD = [
  ['a paused payout', DELAYED, { chain: 31338 }, 'Delayed', /Payouts on Southchain were paused/],
  // An EVM TokenBridge logs a refund that its owner rejects in the same way as a paused one.
  ['a paused or rejected refund', REJECTED, { chain: 31337 }, 'Refund delayed', /paused, or the refund address/],
  ['a refund that Algorand cannot pay', REJECTED, { chain: 31337, isUnpayable: true }, 'Refund on hold', /opted in/],
];

for (const [name, amount, waits, headline, cause] of HELD) {
  test(`${name} is shown as delayed, with its cause`, async (t) => {
    const { node, page } = await open(t, '#/explorer?state=delayed', [outgoing(amount, MINUTE)]);
    await serveMessage({ node, page }, ({ transfer }) => ({
      status: amount === REJECTED ? 'refund-delayed' : 'payout-delayed',
      isFinal: false,
      transfer: { ...transfer, waits: { why: 'pause', id: '7', ...waits } },
    }));
    assert.equal(await column(page, 'State').innerText(), headline);
    await column(page, 'Message ID').getByRole('link').click();
    assert.equal(await page.locator('.state strong').innerText(), headline);
    const text = await page.locator('.message').innerText();
    assert.match(text, cause);
    assert.doesNotMatch(text, /arrived|refunded/i);
  });
}

test('an old refund is read again, although the other chain’s nodes have not reported its receipt', async (t) => {
  const { node, page } = await open(t, '#/message/31337-31338-1', [outgoing(REJECTED, 1500 * MINUTE)]);
  const restore = await serveMessage({ node, page }, ({ stages }) => ({
    state: 'failed',
    status: 'unknown',
    unknown: { reason: 'remote', detail: 'the other chain’s nodes do not report the message’s status' },
    isFinal: false,
    stages: stages.slice(0, -1),
  }));
  assert.equal(await page.locator('.state strong').innerText(), 'Refund unconfirmed');
  restore();
  await page.getByText('The tokens were refunded').waitFor();
});

test('a share of stake is on the correct side of a quorum', async (t) => {
  const { node, page } = await open(t, '#/network', []);
  const peers = await (await fetch(`${node.url}/v1/peers`)).json();
  const third = 10n ** 20n;
  // The node rounds both shares to the same number.
  const common = { stake: `${3n * third}`, connectedShare: 0.666666 };
  Object.assign(peers.sides[0], common, { connectedStake: `${2n * third + 1n}` });
  Object.assign(peers.sides[1], common, { connectedStake: `${2n * third}`, isEnough: false });
  await page.route(/\/v1\/peers/, (route) => route.fulfill({ json: peers }));
  await page.reload();
  assert.match(await page.locator('.problems').innerText(), /^33\.3 % of the validator stake/);
  assert.deepEqual(await page.locator('.share b').allInnerTexts(), ['66.7 %', '66.6 %']);
});

test('a delayed transfer reads “Arrived” in no view, even while the node has only its receipt', async (t) => {
  const { node, page } = await open(t, '#/transfer', [outgoing(DELAYED, MINUTE).slice(0, -1)], { isRemoteSilent: true });
  await page.getByRole('button', { name: 'Connect wallet' }).click();
  await page.getByRole('button', { name: 'Test wallet' }).click();
  const views = { transfer: '.messages', explorer: '.results', 'message/31337-31338-1': '.message:has(.state)' };
  for (const state of ['Confirming payout', 'Ready to release']) {
    for (const [view, selector] of Object.entries(views)) {
      await page.goto(`${node.url}/#/${view}`);
      assert.doesNotMatch(await page.locator(selector).innerText(), /arrived/i, view);
      await page.locator(selector).getByText(state).waitFor();
      assert.doesNotMatch(await page.locator(selector).innerText(), /arrived/i, view);
    }
    node.settings.isRemoteSilent = false;
  }
});

test('an old transfer’s view shows its delay, although the node first calls it final', async (t) => {
  const { node, page } = await open(t, '#/message/31337-31338-1', [outgoing(DELAYED, 1500 * MINUTE)], { isRemoteSilent: true });
  await page.getByText('Payout unconfirmed').waitFor();
  node.settings.isRemoteSilent = false;
  await page.getByRole('button', { name: 'Release tokens' }).waitFor();
});

test('rows show ID, sender and recipient, and the URL keeps the filters', async (t) => {
  const history = [outgoing(DELAYED, 4 * MINUTE), outgoing(REJECTED, 3 * MINUTE), incoming(2, 2 * MINUTE), outgoing(5, MINUTE)];
  const { page } = await open(t, '#/explorer', history);
  const row = page.getByRole('row', { name: /31337-31338-3.*Arrived/ });
  await row.waitFor();
  const cells = ['31337-31338-3', 'Northchain → Southchain', '0xf39F…2266*', '0x7099…79c8', '5 ETH', 'Arrived'];
  assert.deepEqual((await row.getByRole('cell').allInnerTexts()).slice(0, -1), cells);
  await page.getByLabel('Route').selectOption('31337-31338');
  await page.getByText('Found 3 among the 3 user messages').waitFor();
  for (const [index, state] of ['delayed', 'failed', 'arrived'].entries()) {
    await page.getByLabel('State').selectOption(state);
    await page.waitForURL(`**/explorer?route=31337-31338&state=${state}`);
    await page.reload();
    await page.getByText('Found 1 among the 3 user messages').waitFor();
    assert.deepEqual(await column(page, 'Message ID').allInnerTexts(), [`31337-31338-${index + 1}`]);
  }
  await page.getByRole('searchbox').fill('0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266');
  await page.keyboard.press('Enter');
  await page.getByText('Found 1 among the 4 messages').waitFor();
});

test('a filter and the charts say how far they have looked', async (t) => {
  const many = Array.from({ length: 650 }, (_, i) => outgoing(1, 2 * MINUTE - i));
  const { page } = await open(t, '#/explorer?state=delayed', [incoming(DELAYED, 9 * MINUTE), ...many], { isRemoteSilent: true });
  await page.getByText(/Found 0 among the newest 200 .* 1 other message .* pending .*: 200 messages/).waitFor();
  assert.deepEqual(await column(page, 'Message ID').allInnerTexts(), ['31338-31337-1']);
  await page.getByRole('img', { name: /^Throughput.* 600 messages since .* the first bar may be too low/ }).waitFor();
  await page.getByRole('img', { name: /^Latency.*No measurements yet/ }).waitFor();
  await page.getByRole('button', { name: 'Search older messages' }).click();
  await page.getByText('Found 0 among the newest 400').waitFor();
  await page.getByRole('button', { name: 'Back to the latest' }).click();
  await page.getByText('Found 0 among the newest 200').waitFor();
});

test('the charts count the last day’s messages, and measure latency in both directions', async (t) => {
  const history = [outgoing(1, 1500 * MINUTE), outgoing(1, 20 * MINUTE), incoming(1, 10 * MINUTE), outgoing(1, 5 * MINUTE)];
  const { page } = await open(t, '#/explorer', history);
  await page.getByRole('img', { name: 'Throughput, messages per minute. 3 messages since' }).waitFor();
  await page.getByRole('img', { name: 'Median 3.1 s, measured on 3 of 3 messages' }).waitFor();
  assert.equal(await page.locator('.chart circle').count(), 3);
  await page.getByText('Chart data').click();
  assert.equal(await page.getByRole('row', { name: / 1 3\.1 s$/ }).count(), 3);
  await page.getByLabel('Route').selectOption('31338-31337');
  await page.getByText(/^1 message since/).waitFor();
});

test('an empty node and invalid filters are reported', async (t) => {
  const { page } = await open(t, '#/explorer?route=<b>&state=constructor', []);
  for (const text of ['no user messages in the last 24 hours', 'No messages found', 'route filter is invalid', 'state filter is invalid'])
    await page.getByText(text).waitFor();
});

const PRUNED = { reason: 'pruned', detail: 'the history is pruned' };

test('an unknown status is shown with its reason, and replaced once the node knows it', async (t) => {
  const { node, page } = await open(t, '#/explorer?state=unknown', [outgoing(5, MINUTE)]);
  const restore = await serveMessage({ node, page }, ({ stages }) => ({
    status: 'unknown',
    unknown: PRUNED,
    state: 'finalized',
    isFinal: false,
    outcome: undefined,
    stages: stages.slice(0, 2).map((stage, i) => ({ ...stage, clock: i ? 'node' : 'block' })),
  }));
  assert.equal(await column(page, 'State').innerText(), 'Status unknown');
  await column(page, 'Message ID').getByRole('link').click();
  assert.match(await page.locator('.state').innerText(), /The history is pruned\. .*mallard message 31337-31338-1/);
  assert.equal(await page.locator('.track .now').count(), 0);
  assert.deepEqual((await page.locator('.life li').allInnerTexts()).map((text) => text.includes('*')), [false, true]);
  restore();
  await page.getByText('The recipient has the tokens').waitFor();
});

test('a missing message is promised only while the node is reading it', async (t) => {
  const { page } = await open(t, '#/message/31337-31338-1', []);
  let unknown = { reason: 'not-read', detail: 'the node is still reading' };
  await page.route('**/v1/messages/31337-31338-1{,/events}', (route) => route.fulfill({ status: 404, json: { unknown } }));
  await page.reload();
  await page.getByText('The node is still reading. This page updates').waitFor();
  unknown = PRUNED;
  await page.getByText('The history is pruned').waitFor();
  assert.doesNotMatch(await page.locator('.message').innerText(), /This page/);
});

test('an empty list says that it is incomplete', async (t) => {
  const { page } = await open(t, '#/explorer', []);
  await page.route(/\/v1\/messages\?/, (route) => route.fulfill({ json: { messages: [], unknown: PRUNED } }));
  await page.reload();
  await page.getByText('Messages may be missing. The history is pruned.').waitFor();
});

test('the network view shows the index’s progress, and a route without a quorum', async (t) => {
  const { node, page } = await open(t, '#/network', []);
  const status = await (await fetch(`${node.url}/v1/status`)).json();
  const stream = '31337-31338';
  const [entryGaps, blockGaps] = [[{ first: 1, last: 30, reason: 'not-read' }], [{ first: 5, last: 9, reason: 'pruned' }]];
  status.index = [{ stream, filling: true, count: 100, indexed: 70, entryGaps, blockGaps }];
  status.health.push({ component: `stream ${stream}`, ok: true, code: 'stream-no-quorum', stream, detail: 'no quorum' });
  await page.route(/\/v1\/status/, (route) => route.fulfill({ json: status }));
  await page.reload();
  const text = await page.getByRole('region', { name: 'Message history' }).innerText();
  assert.match(text, /70 of 100 messages\s+Still to read: 30 messages\. Pruned: the events of 5 blocks\./);
  assert.deepEqual(await page.locator('.streams .mood').allInnerTexts(), ['No quorum', 'Up to date', 'Indexing']);
});
