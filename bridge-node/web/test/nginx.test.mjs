// A public node and a watcher behind the package's nginx.conf. NginxTest starts them, and sets the environment.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import https from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { joinRealWorld } from './real-world.mjs';

const { MALLARD_NETWORK: network, NGINX_ORIGIN: origin, API_TOKEN: token, NODE_EXTRA_CA_CERTS: caFile } = process.env;
const TIMEOUT = { timeout: 120_000 };
const temp = path.dirname(network);
const url = `${origin}/bridge`;
const operator = { authorization: `Bearer ${token}` };

const { connect, fromKey } = await importClient();
const { NodeApi } = await importClient('node.js');
const world = await joinRealWorld(network);
const [way] = world.ways;
const mallard = await connect(`${url}/`, { wallet: fromKey(world.key) });
const browser = await startBrowser();
after(() => browser.close());

async function get(target, headers = {}, localAddress = '127.0.0.1') {
  const [response] = await once(https.get(origin, { path: target, headers, localAddress }), 'response');
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

async function open(t) {
  // Chromium does not read the test's CA. All other clients verify the certificate.
  const page = await openPage(browser, url, fromKey(world.key)(mallard.deployment.chains), { ignoreHTTPSErrors: true });
  page.setDefaultTimeout(60_000);
  t.after(() => page.context().close());
  return page;
}

test('a link without the final slash leads to a transfer, and no request leaves the sub-path', async (t) => {
  const page = await open(t);
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  const hash = `#/transfer?${new URLSearchParams(way)}`;
  await page.goto(url + hash);
  assert.equal(page.url(), `${url}/${hash}`);
  assert.equal((await get('/bridge')).headers.location, '/bridge/');
  assert.equal(await page.evaluate(() => performance.getEntriesByType('navigation')[0].nextHopProtocol), 'h2');
  await page.locator('header').getByRole('button', { name: 'Connect wallet' }).click();
  await page.getByRole('button', { name: 'Test wallet' }).click();
  await page.getByRole('button', { name: /^Send \d/ }).click();
  await page.getByRole('status').getByText('Arrived', { exact: true }).waitFor();
  await page.getByRole('link', { name: 'Explorer' }).click();
  await page.getByRole('row', { name: /Arrived/ }).first().waitFor();
  assert.ok(requests.some((one) => one.endsWith('/events')));
  const links = await page.locator('a').evaluateAll((all) => all.map(({ href }) => href));
  assert.deepEqual([...requests, ...links].filter((one) => !one.startsWith(url)), []);
  assert.deepEqual(page.mistakes, []);
});

test('events are not buffered, and the client follows a transfer', TIMEOUT, async (t) => {
  // This stream stays open, and is too short to fill a buffer.
  const unsent = new NodeApi(url).events(`/v1/messages/${way.from}-${way.to}-999/events`, {}, t.signal);
  assert.equal((await unsent.next()).value.event, 'unknown');
  await unsent.return();

  const all = await fetch(`${url}/v1/events`, { signal: t.signal });
  const sent = await mallard.transfer({ ...way, amount: 10n ** 18n });
  let events = '';
  for await (const part of all.body.pipeThrough(new TextDecoderStream())) if ((events += part).includes(sent.id)) break;
  assert.ok(events.includes(sent.id), events);
  assert.equal((await sent.outcome({ signal: t.signal })).status, 'delivered');
  fs.writeFileSync(path.join(temp, 'message-id'), sent.id); // for the Java client
});

test('a long poll ends with the node’s response', TIMEOUT, async () => {
  const { body } = await get(`/bridge/v1/messages/${way.from}-${way.to}-999?while=unknown`);
  assert.equal(JSON.parse(body).type, 'urn:mallard:problem:no-such-message');
});

test('each client has its own limit, whatever address it claims', TIMEOUT, async () => {
  let claims = 0;
  async function isLimited(address) {
    const target = `/bridge/v1/quote?from=${way.from}&to=${way.to}&gas=100000`;
    const quote = () => get(target, { 'x-forwarded-for': `203.0.113.${claims++ % 256}` }, address);
    // One client's whole burst.
    return (await Promise.all(Array.from({ length: 20 }, quote))).some(({ status }) => status === 429);
  }
  while (!(await isLimited('127.0.0.2'))) assert.ok(claims < 256, 'the client was never limited');
  assert.equal(await isLimited('127.0.0.3'), false);
});

test('operator routes need the token, although nginx connects from loopback', async () => {
  for (const target of ['/bridge/metrics', '/bridge/v1/messages/../peers', '/watcher/v1/watch']) {
    assert.equal((await get(target)).status, 401, target);
    assert.equal((await get(target, operator)).status, 200, target);
  }
  assert.equal((await get('/watcher/v1/watch', operator, '127.0.0.2')).status, 403);
});

test('both servers know their public origin and path', async () => {
  const foreign = { origin: 'https://other.example', 'x-forwarded-host': 'other.example' };
  for (const base of ['/bridge/', '/watcher/']) {
    const target = `${base}openapi.yaml`;
    assert.equal((await get(target, { ...operator, ...foreign })).status, 403);
    const { status, body } = await get(target, { ...operator, origin, cookie: `a=${'b'.repeat(8_150)}` });
    assert.equal(status, 200, body);
    assert.equal(new URL(/^servers:\n +- url: (.*)$/m.exec(body)[1], origin + target).href, origin + base);
  }
});

test('a command takes the URL, with and without the token', async () => {
  const audit = (node, ...more) => world.type('audit', '--node', node, '--rpc-ca-file', caFile, ...more);
  const headers = path.join(temp, 'headers');
  fs.writeFileSync(headers, `${origin} Authorization: Bearer ${token}\n`, { mode: 0o600 });
  assert.doesNotMatch(await audit(`${url}/`), /returned no status/);
  assert.doesNotMatch(await audit(url, '--headers-file', headers), /returned no status/);
  // Without the token, this would be 401.
  const wrongPath = await audit(`${url}/x`, '--headers-file', headers).catch(({ stdout, stderr }) => stdout + stderr);
  assert.match(wrongPath, /returned no status.*404/);
});

test('the page keeps the token to its own path, and survives a restart of the node', async (t) => {
  const page = await open(t);
  await page.getByRole('link', { name: 'Network', exact: true }).click();
  await page.getByLabel('API token').fill(token);
  await page.getByRole('button', { name: 'Unlock' }).click();
  const validator = page.getByText(/^Validator \d/).first();
  await validator.waitFor();

  await page.route('**/second/**', (route) => route.continue({ url: route.request().url().replace('second', 'bridge') }));
  await page.goto(`${origin}/second/#/network`);
  await page.getByLabel('API token').waitFor();
  await page.goto(`${url}/#/network`);
  await validator.waitFor();

  const banner = page.locator('.away').getByText('The bridge node is unreachable.');
  await world.stopNode();
  await banner.waitFor();
  await world.startNode();
  await banner.waitFor({ state: 'detached' });
});
