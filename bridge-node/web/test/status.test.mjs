// Runs the cases that all clients share, with and without event streams.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { describe, test } from 'node:test';
import { importClient } from './browser.mjs';

const ID = '1-2-3';
const suite = JSON.parse(fs.readFileSync(new URL('../../src/test/resources/client-cases.json', import.meta.url), 'utf8'));
const { connect } = await importClient();

/** Starts a node that sends the responses in order and repeats the last. An event stream sends all that remain. */
async function serve(t, responses, hasEvents) {
  const [left, tokens] = [[...responses], new Set()];
  const next = () => (left.length > 1 ? left.shift() : left[0]);
  const codeOf = (body) => (typeof body?.status === 'number' ? body.status : body && 200);
  const server = http.createServer(({ url, headers }, response) => {
    tokens.add(headers.authorization);
    if (url === '/v1/deployment') return response.end('{"chains":[]}');
    const isStream = url.endsWith('/events');
    if (isStream && !hasEvents) return response.writeHead(406).end();
    if (isStream && [200, 404].includes(codeOf(left[0]))) {
      for (const body of [...left].map(next)) {
        const [event, data] = codeOf(body) === 200 ? ['message', body] : ['unknown', { unknown: body.unknown }];
        response.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
      }
      return;
    }
    const body = next();
    return body ? response.writeHead(codeOf(body)).end(JSON.stringify(body)) : response.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${server.address().port}`, tokens };
}

test('a proxy’s error means that the node is unreachable, but the node’s own 503 does not', async (t) => {
  const busy = { status: 503, detail: 'Too many reads are waiting.' };
  for (const body of [{ status: 502 }, { status: 503 }, { status: 504 }, busy]) {
    const mallard = await connect((await serve(t, [body])).url);
    await assert.rejects(mallard.peers(), { kind: body === busy ? 'node-refused' : 'node-away', status: body.status });
  }
});

test('a message without a status is refused', { timeout: 20_000 }, async (t) => {
  for (const hasEvents of [true, false]) {
    const { url } = await serve(t, [{ id: ID, isFinal: true, stages: [] }], hasEvents);
    const message = (await connect(url)).message(ID);
    await assert.rejects(message.outcome({ signal: t.signal }), { kind: 'node-refused', message: /too old/ });
    await assert.rejects(message.now(), { kind: 'node-refused', message: /too old/ });
  }
});

// The timeout is below the 40 s after which the client gives up on a silent event stream.
describe('following', { concurrency: true, timeout: 35_000 }, () => {
  for (const [name, { nodes, end }] of Object.entries(suite.following)) {
    for (const hasEvents of [true, false]) {
      test(`${name}, ${hasEvents ? 'with events' : 'polled'}`, async (t) => {
        const started = nodes.map((names) => serve(t, names.map((one) => suite.responses[one]), hasEvents));
        const [url, ...fallbacks] = (await Promise.all(started)).map((node) => node.url);
        const ended = await (await connect(url, { fallbacks })).message(ID).outcome({ signal: t.signal }).then(
          ({ status }) => status,
          (error) => (error.kind === 'status-unknown' ? `unknown: ${error.unknown.reason}` : `HTTP ${error.status}`),
        );
        assert.equal(ended, end);
      });
    }
  }
});

describe('a transfer whose route the first node does not list', { timeout: 20_000 }, () => {
  const [sender, recipient] = ['0x01', '0x02'];
  const sent = { id: ID, stream: '1-2', sender, recipient, payloadBytes: 100, sourceTransaction: '0x03', stages: [] };
  const pending = { ...sent, status: 'pending', isFinal: false };
  const unlisted = { ...pending, status: 'unknown', outcome: 'executed', unknown: { reason: 'remote', detail: 'unlisted' } };
  const delivered = { ...sent, status: 'delivered', outcome: 'executed', isFinal: true };
  const follow = async (t, ...nodes) => {
    const [url, ...fallbacks] = (await Promise.all(nodes.map((one) => serve(t, one)))).map((node) => node.url);
    return (await connect(url, { fallbacks })).message(ID);
  };

  test('is no success', async (t) => {
    await assert.rejects((await follow(t, [pending, unlisted])).outcome(), { kind: 'status-unknown' });
  });

  test('is followed on a fallback that lists the route', async (t) => {
    const paid = { ...delivered, transfer: { route: sender, amount: '5', recipient } };
    const message = await follow(t, [pending, unlisted], [paid]);
    assert.deepEqual(await message.outcome({ signal: t.signal }), paid);
  });

  test('has no known refund', async (t) => {
    const failed = { ...sent, status: 'failed', outcome: 'failed', isFinal: true };
    await assert.rejects((await follow(t, [pending, failed])).awaitRefund(), { kind: 'status-unknown' });
  });
});

test('each node gets only its own API token', async (t) => {
  const nodes = await Promise.all([1, 2, 3].map(() => serve(t, [suite.responses['404 pruned']])));
  const fallbacks = [nodes[1].url, { url: nodes[2].url, token: 'third' }];
  const mallard = await connect(nodes[0].url, { token: 'first', fallbacks });
  const { unknown } = suite.responses['404 pruned'];
  await assert.rejects(mallard.message(ID).now(), { kind: 'node-refused', status: 404, unknown });
  assert.deepEqual(nodes.flatMap(({ tokens }) => [...tokens]), ['Bearer first', undefined, 'Bearer third']);
});

test('invalid fallbacks are refused', async (t) => {
  const { url } = await serve(t, []);
  for (const fallbacks of [url, [''], [null], [{ url, key: 'x' }]])
    await assert.rejects(connect(url, { fallbacks }), { kind: 'refused' });
});

test('a search is incomplete if any of its pages is', async (t) => {
  const { unknown } = suite.responses.pruned;
  const mallard = await connect((await serve(t, [{ messages: [], next: '1', unknown }, { messages: [] }])).url);
  assert.deepEqual(await mallard.search(`0x${'11'.repeat(20)}`), { messages: [], unknown });
});
