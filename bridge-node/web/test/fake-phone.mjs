// Stands in for a WalletConnect 1 relay and for the mobile wallet behind it, on loopback.
import assert from 'node:assert/strict';
import { createCipheriv, createDecipheriv, createHmac, randomBytes, randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { WebSocketServer } from 'ws';
import { press } from './algorand-wallets.mjs';

/** The libraries ask for fonts and relay lists that the page's policy blocks. */
const EXPECTED_LOGS = /https:\/\/(fonts\.googleapis\.com|wc\.perawallet\.app|static\.defly\.app)\//;

const mac = (key, data, iv) =>
  createHmac('sha256', key)
    .update(data + iv, 'hex')
    .digest('hex');

function seal(key, message) {
  const iv = randomBytes(16).toString('hex');
  const cipher = createCipheriv('aes-256-cbc', key, Buffer.from(iv, 'hex'));
  const data = cipher.update(JSON.stringify({ jsonrpc: '2.0', ...message }), 'utf8', 'hex') + cipher.final('hex');
  return JSON.stringify({ data, iv, hmac: mac(key, data, iv) });
}

function unseal(key, payload) {
  const { data, iv, hmac } = JSON.parse(payload);
  assert.equal(hmac, mac(key, data, iv));
  const cipher = createDecipheriv('aes-256-cbc', key, Buffer.from(iv, 'hex'));
  return JSON.parse(cipher.update(data, 'hex', 'utf8') + cipher.final('utf8'));
}

/** A relay keeps a topic's messages until it has a subscriber. */
async function startRelay(port) {
  const server = new WebSocketServer({ host: '127.0.0.1', port });
  const topics = new EventEmitter();
  const waiting = [];
  const publish = (topic, payload) => topics.emit(topic, payload) || waiting.push([topic, payload]);
  const subscribe = (topic, listener) => {
    topics.on(topic, listener);
    for (const message of waiting.splice(0)) publish(...message);
  };
  server.on('connection', (socket) =>
    socket.on('message', (text) => {
      const { type, topic, payload } = JSON.parse(text);
      if (type === 'pub') publish(topic, payload);
      if (type !== 'sub') return;
      const forward = (sealed) => socket.send(JSON.stringify({ type: 'pub', topic, payload: sealed }));
      subscribe(topic, forward);
      socket.on('close', () => topics.off(topic, forward));
    }),
  );
  await once(server, 'listening');
  const close = () => {
    for (const socket of server.clients) socket.terminate();
    return new Promise((resolve) => server.close(resolve));
  };
  return { url: `http://127.0.0.1:${server.address().port}`, publish, subscribe, close };
}

/** @param wallet the ARC-1 wallet that signs */
export async function startFakePhone(wallet, port = 0) {
  const { url, publish, subscribe, close } = await startRelay(port);

  /** Chooses a wallet in the open dialog, and reads the session request that its QR code names. */
  async function scan(page, name) {
    await press(page, name);
    const uri = new URL(await page.locator(`${name.toLowerCase()}-wallet-connect-modal`).getAttribute('uri'));
    assert.equal(uri.searchParams.get('bridge'), url);
    const key = Buffer.from(uri.searchParams.get('key'), 'hex');
    const request = unseal(key, await new Promise((resolve) => subscribe(uri.pathname.split('@')[0], resolve)));
    const [{ peerId: pageId, chainId }] = request.params;
    const send = (message) => publish(pageId, seal(key, message));
    const peerId = randomUUID();
    const ended = new Promise((resolve) =>
      subscribe(peerId, async (payload) => {
        const { id, method, params } = unseal(key, payload);
        if (method === 'wc_sessionUpdate') return resolve();
        assert.equal(method, 'algo_signTxn');
        send(
          await wallet.signTxns(params[0]).then(
            (result) => ({ id, result }),
            (error) => ({ id, error }),
          ),
        );
      }),
    );
    return {
      chainId,
      ended,
      approve: (accounts = [wallet.address]) =>
        send({ id: request.id, result: { approved: true, chainId, accounts, peerId, peerMeta: { name } } }),
      decline: () => send({ id: request.id, error: { code: -32000, message: 'Session Rejected' } }),
      end: () => send({ id: 1, method: 'wc_sessionUpdate', params: [{ approved: false }] }),
    };
  }

  async function connect(page, name) {
    await press(page, /^(Connect|Change)$/);
    const session = await scan(page, name);
    session.approve();
    await page.getByRole('button', { name: 'Change' }).waitFor();
    return session;
  }

  return { url, scan, connect, close };
}

export function dropExpectedLogs(page, expected = EXPECTED_LOGS) {
  page.mistakes = page.mistakes.filter((text) => !expected.test(text));
}
