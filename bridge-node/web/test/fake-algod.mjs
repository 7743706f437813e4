// A server in front of the fake node. It presents the second chain as an Algorand network, and serves as its algod.
// It runs no application: algorand-real.test.mjs checks the groups against the real ones.
import { once } from 'node:events';
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import { decodeSignedTransaction, encodeMsgpack, modelsv2 } from 'algosdk';
import { concat, keccak256, numberToBytes, sha256, zeroAddress } from 'viem';

export const [EVM, ALGORAND] = [31337, 31338];
export const WRAPPED_ETHER = 1010;

const GENESIS_HASH = Buffer.alloc(32, 7).toString('base64');
const SCALE = 10n ** 10n;
const uint64 = (value) => numberToBytes(value, { size: 8 });
const base64 = (bytes) => Buffer.from(bytes).toString('base64');

async function deploymentOf(nodeUrl, rpc) {
  const deployment = await (await fetch(`${nodeUrl}/v1/deployment`)).json();
  const algo = { symbol: 'ALGO', name: 'Algo', decimals: 6 };
  Object.assign(deployment.chains[1], {
    ...{ name: 'Algorand', family: 'algorand', rpc, nativeToken: algo, genesisHash: GENESIS_HASH, genesisId: 'fake-v1' },
    ...{ bridge: zeroAddress, outbox: `0x${'3e9'.padStart(40, '0')}`, display: { bridge: '1004' } },
  });
  const token = (names, chain, address, id, decimals) => ({
    ...names,
    home: { chain, address: zeroAddress },
    at: [{ chain: EVM, address }],
    assets: [{ chain: ALGORAND, id: `${id}`, decimals }],
  });
  deployment.tokens = [
    token({ symbol: 'ETH', name: 'Ether', decimals: 18 }, EVM, zeroAddress, WRAPPED_ETHER, 8),
    token(algo, ALGORAND, `0x${'a1'.repeat(20)}`, 0, 6),
  ];
  return deployment;
}

function quoteOf(query, state) {
  const isToAlgorand = Number(query.get('to')) === ALGORAND;
  const dust = isToAlgorand ? BigInt(query.get('amount')) % SCALE : 0n;
  const amount = BigInt(query.get('amount')) - dust;
  const warnings = [];
  if (dust) warnings.push({ code: 'amount-rounded', text: 'It is rounded down.', remedy: '', isFatal: false });
  if (isToAlgorand && query.has('recipient') && !state.isOptedIn)
    warnings.push({ code: 'recipient-not-opted-in', text: 'It has not opted in.', remedy: '', isFatal: true });
  const value = 300_000n + (query.get('token') === zeroAddress ? amount : 0n);
  const balance = isToAlgorand ? `${10n ** 19n}` : '50000000';
  return { fee: '200000', value: `${value}`, amount: `${amount}`, balance, warnings, ...state.quote };
}

/** A signed transaction ends with its type. */
function decodeGroup(bytes) {
  const parts = bytes.toString('latin1').match(/.*?\xa4type(\xa3pay|\xa4appl|\xa5axfer\xa4xaid\xcd..)/gs);
  return parts.map((part) => decodeSignedTransaction(new Uint8Array(Buffer.from(part, 'latin1'))));
}

/** Records an opt-in or a transfer of ALGO. Returns false for a used nonce. */
function execute(group, state) {
  const { txn } = group.at(-1);
  if (txn.assetTransfer) state.isOptedIn = true;
  else {
    const [, chain, recipient, refundTo, nonce] = txn.applicationCall.appArgs;
    const ticket = concat([keccak256(txn.sender.publicKey, 'bytes').slice(12, 24), nonce]);
    const name = `b64:${base64([0x74, ...ticket])}`;
    if (state.boxes.has(name)) return false;
    const amount = numberToBytes(group.at(-2).txn.payment.amount, { size: 32 });
    const hash = sha256(concat([uint64(ALGORAND), new Uint8Array(20), amount, ticket, recipient.slice(2)]), 'bytes');
    state.boxes.set(name, concat([uint64(1), chain, uint64(state.boxes.size + 1), refundTo, new Uint8Array(88), hash]));
  }
  const confirmed = { txn: group.at(-1), poolError: '', confirmedRound: 9, logs: [uint64(state.boxes.size)] };
  state.confirmed.set(txn.txID(), new modelsv2.PendingTransactionResponse(confirmed));
  return true;
}

/** Returns algod's status and response. */
function serveAlgod({ pathname, searchParams }, body, state) {
  if (state.needsToken) return [401, { message: 'Invalid API Token' }];
  if (pathname.endsWith('/params')) {
    const network = { 'consensus-version': 'v42', 'genesis-hash': GENESIS_HASH, 'genesis-id': 'fake-v1' };
    return [200, { ...network, fee: 0, 'min-fee': 1000, 'last-round': ++state.round, ...state.params }];
  }
  if (pathname.endsWith('/box')) {
    const value = state.boxes.get(searchParams.get('name'));
    return value ? [200, { name: '', round: 9, value: base64(value) }] : [404, { message: state.noBox }];
  }
  if (pathname.startsWith('/v2/accounts/')) return [200, { 'auth-addr': state.authAddr }];
  if (pathname.endsWith('/simulate')) {
    const result = new modelsv2.SimulateTransactionGroupResult({ txnResults: [], failureMessage: state.failure });
    return [200, encodeMsgpack(new modelsv2.SimulateResponse({ lastRound: 9, version: 2, txnGroups: [result] }))];
  }
  if (pathname === '/v2/transactions') {
    if (state.lostRequests-- > 0) return [502, {}];
    if (!execute(decodeGroup(body), state)) return [400, { message: 'logic eval error: assert failed' }];
    return state.losesResponses ? [502, {}] : [200, { txId: '' }];
  }
  const confirmed = state.confirmed.get(pathname.split('/').at(-1));
  return confirmed ? [200, encodeMsgpack(confirmed)] : [404, { message: 'could not find the transaction' }];
}

export async function startFakeAlgod(nodeUrl) {
  const state = { boxes: new Map(), confirmed: new Map(), round: 1, lostRequests: 0, noBox: 'box not found' };
  const server = http.createServer(async (request, response) => {
    const target = new URL(request.url, nodeUrl);
    const reply = (status, body) => {
      const isBinary = body instanceof Uint8Array;
      response.writeHead(status, { 'content-type': isBinary ? 'application/msgpack' : 'application/json' });
      response.end(isBinary ? body : JSON.stringify(body));
    };
    if (target.pathname.startsWith('/v2/')) return reply(...serveAlgod(target, await buffer(request), state));
    if (target.pathname === '/v1/deployment') return reply(200, deployment);
    if (target.pathname === '/v1/quote') return reply(200, quoteOf(target.searchParams, state));
    if (target.pathname === '/wallets.json' && state.wallets) return reply(200, state.wallets);
    const forward = (upstream) =>
      upstream.pipe(response.writeHead(upstream.statusCode, { ...upstream.headers, ...state.headers }));
    http.get(target, { headers: request.headers }, forward).on('error', () => response.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  const deployment = await deploymentOf(nodeUrl, url);
  const submit = (signed) => execute(signed.map(decodeSignedTransaction), state);
  return { url, state, submit, close: () => server.close().closeAllConnections() };
}
