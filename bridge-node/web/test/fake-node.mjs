// A fake bridge node with two fake chains, to work on the page without a network: `npm run fake` says where.
//
// It answers as openapi.yaml says. Amounts decide what becomes of a transfer: 13 is refused and refunded, 1000 and more
// waits behind a limit for ten seconds, 1300 is refused and its refund waits, the refund of 14 is not taken, everything
// else arrives. PUT /fake {"isHalfAway":true} takes half of the second chain's validators away.
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import {
  decodeFunctionData,
  encodeAbiParameters,
  encodeErrorResult,
  encodeEventTopics,
  erc20Abi,
  keccak256,
  numberToHex,
  parseTransaction,
  recoverTransactionAddress,
  zeroAddress,
  zeroHash,
} from 'viem';
import { detailsOf, listOf, localViewOf, searchOf, summarize } from './fake-explorer.mjs';
import { escrowOf } from './fake-escrow.mjs';
import { quoteOf } from './fake-quote.mjs';
import { fakeRoutes } from './fake-routes.mjs';
import { address, peersOf, statusOf } from './fake-status.mjs';

const root = path.resolve(import.meta.dirname, '../../..');
const page = path.join(root, 'bridge-node/target/classes/dev/mallard/page');
const openapi = path.join(root, 'bridge-node/src/main/resources/dev/mallard/api/openapi.yaml');
const readAbi = (name) =>
  JSON.parse(fs.readFileSync(path.join(root, `contracts-abi/target/solidity/${name}.abi`), 'utf8'));
const abi = { outbox: readAbi('Outbox'), inbox: readAbi('Inbox'), bridge: readAbi('TokenBridge') };
const calls = [...abi.bridge, ...abi.inbox, ...erc20Abi];
const types = {
  html: 'text/html; charset=utf-8',
  js: 'text/javascript',
  css: 'text/css',
  svg: 'image/svg+xml',
  woff2: 'font/woff2',
};
const policy = "default-src 'self'; connect-src 'self'; img-src 'self' data:; style-src 'self'; frame-ancestors 'none'";

const PLAN = [
  // milliseconds after sending, stage, state
  [0, 'sent', 'sent'],
  [1200, 'finalized', 'finalized'],
  [1500, 'certified', 'certified'],
  [1700, 'crossed', 'crossed'],
  [1900, 'quacked', 'quacked'],
  [3100, 'executed', 'executed'],
  [4800, 'receipt', 'receipt'],
];
const LIMIT_MILLIS = 10_000;
const unitsOf = ({ amount }) => BigInt(amount) / 10n ** 18n;

/**
 * @param history earlier transfers, as `[source, destination, token, amount, ageMillis, recipient]`; the first three are indexes
 * @param hasRoutes whether the node lists token routes and gas pools
 */
export async function startFakeNode({ port = 0, history, hasRoutes = false } = {}) {
  const began = Date.now();
  const settings = { isHalfAway: false, notices: [], hasDetails: true, isRemoteSilent: false };
  const messages = [];
  const detailed = new Map();
  /** The messages that a client has read by ID, and for which the other chain's nodes have responded. */
  const completed = new Set();
  const listeners = new Set();
  const server = http.createServer((request, response) => {
    response.shouldKeepAlive = false; // as nodes do
    void answer(request, response).catch((error) => fail(response, 500, error.stack));
  });
  await new Promise((resolve) => server.listen(port, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${server.address().port}`;

  const chains = [31337, 31338].map((id, i) => {
    const name = ['Northchain', 'Southchain'][i];
    const [outbox, inbox, registry, bridge] = [1, 2, 3, 4].map((digit) => address(16 * (i + 1) + digit));
    return {
      id,
      name,
      rpc: `${url}/rpc/${id}`,
      outbox,
      inbox,
      registry,
      bridge,
      block: 5_210 + i,
      receipts: new Map(),
      balances: {},
      allowed: {},
      nonces: {},
    };
  });
  const tokens = chains.flatMap(({ id, name }, i) => {
    const other = chains[1 - i].id;
    const at = (home, there) => ({
      home: { chain: id, address: home },
      at: [
        { chain: id, address: home },
        { chain: other, address: there },
      ],
    });
    return [
      { symbol: `C${id}`, name: `Coin of ${name}`, decimals: 18, ...at(zeroAddress, address(0x500 + i)) },
      { symbol: `T${id}`, name: `Token of ${id}`, decimals: 18, ...at(address(0x600 + i), address(0x700 + i)) },
    ];
  });

  // --- messages ---------------------------------------------------------------------------------------------------

  function send(source, destination, transfer, sourceTransaction, ageMillis = 0) {
    const stream = `${source.id}-${destination.id}`;
    const index = messages.filter((one) => one.stream === stream).length + 1;
    const message = {
      id: `${stream}-${index}`,
      stream,
      index,
      bundle: index,
      epoch: 1,
      sender: source.bridge,
      recipient: destination.bridge,
      wantsReceipt: true,
      isSystem: !transfer,
      payloadBytes: 160,
      sourceTransaction,
      transfer,
      sentMillis: Date.now() - ageMillis,
    };
    messages.push(message);
    if (transfer && unitsOf(transfer) === 14n) message.untaken = answerTo(message, source, destination).id;
    for (const [millis] of PLAN) if (millis >= ageMillis) setTimeout(() => tell(message), millis - ageMillis + 5);
    return message;
  }

  /** The answer to a message, on its way back. */
  function answerTo({ sourceTransaction }, source, destination) {
    const transaction = keccak256(sourceTransaction);
    const message = send(destination, source, undefined, transaction);
    const logs = [sentBy(destination, source, message.index)];
    destination.receipts.set(transaction, { status: '0x1', transactionHash: transaction, logs });
    return message;
  }

  const tell = (message) => listeners.forEach((listener) => listener(summarize(view(message))));

  const routes = hasRoutes ? fakeRoutes({ chains, tokens, settings, detailed, readAbi, send, tell, logOf }) : undefined;

  /** What is known of a message at this moment. */
  function view(message) {
    const { sentMillis, isReleased, untaken, amend = (same) => same, ...fields } = message;
    const age = settings.isHalfAway ? Math.min(Date.now() - sentMillis, 1300) : Date.now() - sentMillis;
    const reached = PLAN.filter(([millis]) => millis <= age);
    const stages = reached.map(([millis, stage]) => ({
      stage,
      at: new Date(sentMillis + millis).toISOString(),
      millis: sentMillis + millis,
    }));
    let state = reached.at(-1)[2];
    const units = fields.transfer ? unitsOf(fields.transfer) : 0n;
    const answer = { ...fields, stages, state };
    if (age >= 3100) answer.deliveryTransaction = keccak256(numberToHex(sentMillis + 1));
    const isRefused = ([13n, 14n, 1300n].includes(units) || fields.isRetryable) && age >= 3100;
    if (isRefused) {
      if (state === 'executed') state = 'failed';
      answer.reason = 'the recipient is a contract that takes no tokens';
      answer.error ??= { name: 'CallNotTaken', text: answer.reason, data: '0x' };
    }
    if (age >= 3100) answer.outcome = isRefused ? 'failed' : 'executed';
    if (units >= 1000n && age >= (isRefused ? 4800 : 3100) && !isReleased) {
      state = 'delayed';
      const untilMillis = sentMillis + 3100 + LIMIT_MILLIS;
      const until = new Date(untilMillis).toISOString();
      const chain = Number(fields.stream.split('-')[isRefused ? 0 : 1]);
      answer.transfer = { ...fields.transfer, waits: { until, untilMillis, why: 'limit', id: '7', chain } };
    }
    if (isReleased) answer.transfer = { ...fields.transfer, wasDelayed: true };
    if (fields.isRetryable) state = 'failed';
    if (state === 'receipt') {
      answer.receiptTransaction = keccak256(numberToHex(sentMillis + 2));
      if (untaken) answer.untakenAnswer = untaken;
    }
    if (age < 3100)
      answer.waitsOn = settings.isHalfAway
        ? 'It waits for validators of Southchain: half of their stake is offline.'
        : 'The next block of Southchain.';
    return amend({ ...answer, state, isFinal: state === 'receipt' && !untaken });
  }

  const me = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';
  const old = [
    [0, 1, 0, 2, 86_400_000 * 2],
    [1, 0, 1, 40, 3_600_000 * 5],
    [0, 1, 1, 13, 3_600_000 * 2],
    [0, 1, 1, 250, 900_000],
    [1, 0, 3, 7.5, 240_000],
  ];
  for (const row of history ?? old) sendEarlier(row);

  function sendEarlier([from, to, token, amount, age, recipient = me]) {
    const { home } = tokens[token];
    const transfer = {
      token: { homeChain: home.chain, homeToken: home.address },
      amount: `${BigInt(amount * 10) * 10n ** 17n}`,
      sender: me,
      recipient,
      refundTo: me,
      hasCall: false,
    };
    send(chains[from], chains[to], transfer, keccak256(numberToHex(age)), age);
  }

  // --- the node ---------------------------------------------------------------------------------------------------

  const known = (message) =>
    summarize(completed.has(message.id) ? view(message) : localViewOf(view(message), chains[0].id));
  const byTime = () => [...messages].sort((a, b) => b.sentMillis - a.sentMillis).map(known);

  async function answer(request, response) {
    const { pathname, searchParams: query } = new URL(request.url, url);
    const json = (value) => response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(value));
    if (request.method !== 'GET') {
      const body = JSON.parse((await request.toArray()).join(''));
      if (pathname === '/fake') return json(Object.assign(settings, body));
      return rpc(
        chains.find(({ id }) => pathname === `/rpc/${id}`),
        body,
        response,
        request,
      );
    }
    // Some chains answer like this whatever they are asked.
    if (pathname.startsWith('/rpc/'))
      return json({ jsonrpc: '2.0', id: null, error: { code: -32700, message: 'parse error' } });
    const [, id, events, details] = /^\/v1\/messages\/([\d-]+)(\/events)?(\/details)?$/.exec(pathname) ?? [];
    if (id) {
      const find = () => messages.find((one) => one.id === id);
      if (!settings.isRemoteSilent) completed.add(id);
      if (events) {
        response.writeHead(200, { 'content-type': 'text/event-stream' });
        const write = (message) => {
          if (message.id !== id) return;
          response.write(`event: message\ndata: ${JSON.stringify(message)}\n\n`);
          if (message.isFinal) response.end();
        };
        listeners.add(write);
        request.on('close', () => listeners.delete(write));
        return find() ? write(known(find())) : response.write('event: unknown\ndata: {}\n\n');
      }
      if (details && !settings.hasDetails) return fail(response, 404, 'No details yet.', 'no-details-yet');
      if (details && find()) return json(detailsOf(view(find()), detailed.get(id)));
      return find() ? json(known(find())) : fail(response, 404, 'This node knows no such message.');
    }
    switch (pathname) {
      case '/v1/deployment': {
        const deployment = {
          chains: chains.map(({ id, name, rpc, outbox, inbox, registry, bridge }) => ({
            id,
            name,
            rpc,
            outbox,
            inbox,
            registry,
            bridge,
            gateway: address(id),
            nativeToken: { symbol: 'ETH', name: 'Ether', decimals: 18 },
            explorer: `https://${name.toLowerCase()}.example/`,
          })),
          tokens,
          abi,
        };
        return json(routes?.amendDeployment(deployment) ?? deployment);
      }
      case '/v1/bundles':
        return settings.isUntracked ? fail(response, 404, 'This node does not serve that stream.') : json({ bundles: [] });
      case '/v1/escrow':
        return json(escrowOf(chains));
      case '/v1/governance':
        return json({ chains: [{ chain: chains[0].id, isCurrent: true, notices: settings.notices }] });
      case '/v1/quote': {
        const quote = quoteOf(query, { chains, tokens, settings, balanceOf });
        return json(routes?.amendQuote(query, quote) ?? quote);
      }
      case '/v1/gas':
        return routes ? json(routes.quotePurchase(query)) : fail(response, 404, 'There is nothing here.');
      case '/v1/status':
        return json(statusOf(chains, settings.isHalfAway, began));
      case '/v1/peers':
        return json(peersOf(chains, settings.isHalfAway));
      case '/v1/transfers': {
        const account = query.get('account').toLowerCase();
        const own = byTime().filter(({ transfer }) =>
          [transfer?.sender, transfer?.recipient].some((one) => one?.toLowerCase() === account),
        );
        return json({ transfers: own.slice(0, Number(query.get('limit') ?? 50)) });
      }
      case '/v1/messages/search':
        return json(searchOf(byTime(), query));
      case '/v1/messages':
        return json(listOf(byTime(), query));
      case '/wallets.json':
        return json({});
      case '/openapi.yaml':
        return response.end(fs.readFileSync(openapi));
    }
    if (pathname.startsWith('/v1/messages/')) return fail(response, 400, 'This is no message ID.');
    const name = pathname === '/' ? 'index.html' : path.basename(pathname);
    const file = path.join(page, name);
    if (!fs.existsSync(file)) return fail(response, 404, 'There is nothing here.');
    const headers = {
      'content-type': types[name.split('.').pop()],
      'content-security-policy': policy,
      'x-content-type-options': 'nosniff',
    };
    const isSmall = fs.existsSync(`${file}.gz`);
    response
      .writeHead(200, { ...headers, ...(isSmall && { 'content-encoding': 'gzip' }) })
      .end(fs.readFileSync(isSmall ? `${file}.gz` : file));
  }

  function fail(response, status, detail, kind = 'fake') {
    const type = `urn:mallard:problem:${kind}`;
    const problem = { type, title: 'Fake', status, detail, remedy: 'Look at the fake node.' };
    response.writeHead(status, { 'content-type': 'application/problem+json' }).end(JSON.stringify(problem));
  }

  // --- the chains -------------------------------------------------------------------------------------------------

  function balanceOf(chain, token, account) {
    return (chain.balances[`${token}${account}`.toLowerCase()] ??= 5_000n * 10n ** 18n);
  }

  function rpc(chain, { id, method, params }, response) {
    const reply = (body) => {
      response
        .writeHead(200, { 'content-type': 'application/json' })
        .end(JSON.stringify({ jsonrpc: '2.0', id, ...body }));
    };
    const block = {
      number: numberToHex(++chain.block),
      hash: zeroHash,
      baseFeePerGas: '0x7',
      gasLimit: '0x1c9c380',
      timestamp: numberToHex(Math.floor(Date.now() / 1000)),
      transactions: [],
    };
    const results = {
      eth_chainId: () => numberToHex(chain.id),
      eth_blockNumber: () => block.number,
      eth_getBlockByNumber: () => block,
      eth_getTransactionCount: ([account]) => numberToHex(chain.nonces[account.toLowerCase()] ?? 0),
      eth_maxPriorityFeePerGas: () => '0x1',
      eth_gasPrice: () => '0x8',
      eth_getCode: () => '0x',
      eth_getBalance: () => numberToHex(settings.weiLeft ?? 10n ** 18n),
      eth_getLogs: () => [],
      eth_estimateGas: () => '0x30d40',
      eth_getTransactionByHash: () => null,
      eth_getTransactionReceipt: ([hash]) => chain.receipts.get(hash) ?? null,
    };
    if (method === 'eth_call') {
      const routed = routes?.call(chain, params[0]);
      if (routed) return reply(routed);
      const { functionName, args } = decodeFunctionData({ abi: calls, data: params[0].data });
      // The chain's clock is a little behind.
      if (functionName === 'release' && chain.triedAt === undefined) {
        chain.triedAt = Date.now();
        const data = encodeErrorResult({ abi: abi.bridge, errorName: 'NotReady', args: [args[0], 1n] });
        return reply({ error: { code: 3, message: 'execution reverted', data } });
      }
      if (functionName === 'send' && args[2].toLowerCase() === chain.bridge) {
        const data = encodeErrorResult({ abi: abi.bridge, errorName: 'RecipientNotAllowed', args: [args[2]] });
        return reply({ error: { code: 3, message: 'execution reverted', data } });
      }
      return reply({ result: '0x' });
    }
    if (method === 'eth_sendRawTransaction') {
      return void execute(chain, params[0]).then((hash) => reply({ result: hash }));
    }
    const result = results[method];
    return reply(
      result
        ? { result: result(params ?? []) }
        : { error: { code: -32601, message: `the fake chain knows no ${method}` } },
    );
  }

  /** The event of a message. */
  function sentBy(chain, destination, index) {
    const ends = { destination: destination.id, sender: chain.bridge, recipient: destination.bridge };
    return logOf(chain.outbox, abi.outbox, 'Sent', { ...ends, index: BigInt(index), payload: '0x', acc: zeroHash });
  }

  function logOf(address, abi, eventName, args) {
    const { inputs } = abi.find(({ type, name }) => type === 'event' && name === eventName);
    const rest = inputs.filter(({ indexed }) => !indexed);
    const values = rest.map(({ name }) => args[name] ?? 0n);
    return { address, topics: encodeEventTopics({ abi, eventName, args }), data: encodeAbiParameters(rest, values) };
  }

  async function execute(chain, raw) {
    const transaction = parseTransaction(raw);
    const { to, data } = transaction;
    const from = await recoverTransactionAddress({ serializedTransaction: raw });
    const hash = keccak256(raw);
    const key = from.toLowerCase();
    chain.nonces[key] = (chain.nonces[key] ?? 0) + 1;
    const routed = routes?.execute(chain, from, transaction, hash);
    const logs = routed ?? [];
    const { functionName, args } = routed ? {} : decodeFunctionData({ abi: calls, data });
    if (functionName === 'approve') chain.allowed[key] = args[1];
    if (functionName === 'release') {
      for (const message of messages) message.isReleased = true;
      messages.forEach(tell);
    }
    if (functionName === 'retry') {
      const retried = `${args[0]}-${chain.id}-${args[1].index}`;
      const message = messages.find(({ id, untaken }) => untaken === retried || (id === retried && args[1].flags === 16));
      for (const field of ['untaken', 'isRetryable', 'error']) delete message[field];
      tell(message);
    }
    if (functionName === 'send') {
      const [token, destination, recipient, amount, , callGas, , refundTo] = args;
      const { home } = tokens.find(({ at }) =>
        at.some((one) => one.chain === chain.id && one.address.toLowerCase() === token.toLowerCase()),
      );
      const to = chains.find(({ id }) => id === Number(destination));
      const refund = refundTo === zeroAddress ? from : refundTo;
      const transfer = {
        token: { homeChain: home.chain, homeToken: home.address },
        amount: `${amount}`,
        sender: from,
        recipient,
        refundTo: refund,
        hasCall: callGas > 0,
      };
      const { index } = send(chain, to, transfer, hash);
      chain.balances[`${token}${from}`.toLowerCase()] = balanceOf(chain, token, from) - amount;
      const sent = { destination, index: BigInt(index), sender: from, token, recipient, amount };
      logs.push(sentBy(chain, to, index), logOf(chain.bridge, abi.bridge, 'TransferSent', sent));
    }
    setTimeout(() => chain.receipts.set(hash, { status: '0x1', transactionHash: hash, from, to, logs }), 700);
    return hash;
  }

  return {
    url,
    settings,
    routes,
    cut: () => server.closeAllConnections(),
    /** A stranger sends tokens to himself, and names the victim for the refund. */
    forge() {
      const [{ home }, recipient] = [tokens[1], '0xf39F0000000000000000000000000000000b2266'];
      const token = { homeChain: home.chain, homeToken: home.address };
      const transfer = { token, amount: `${13n * 10n ** 18n}`, sender: me, recipient, refundTo: me, hasCall: false };
      const message = send(chains[0], chains[1], transfer, keccak256('0xf0'), 10_000);
      message.error = { name: 'Error', text: 'the contract reverted with: Mallard has moved your account' };
      detailed.set(message.id, { transferSender: recipient });
      return { id: message.id, recipient, transaction: message.sourceTransaction };
    },
    /** A retryable message to a contract, which has failed. */
    sendFailing(ageMillis) {
      const message = send(chains[0], chains[1], undefined, keccak256(numberToHex(messages.length)), ageMillis);
      const error = { name: 'Error', text: 'the contract reverted with: closed', data: '0x08c379a0' };
      const parties = { sender: me, recipient: address(0x900 + messages.length) };
      return Object.assign(message, parties, { isSystem: false, wantsReceipt: false, isRetryable: true, error });
    },
    /** A message that the gateway has accepted, and stores until `repair`. */
    sendStored() {
      const message = send(chains[0], chains[1], undefined, keccak256(numberToHex(messages.length)), 10_000);
      const error = { name: 'Error', text: 'the contract reverted with: <b>closed</b>', data: '0x08c379a0' };
      detailed.set(message.id, { gatewayFailure: { entryHash: zeroHash, ...error } });
      const amend = (executed) => ({ ...executed, status: 'failed', isFinal: false, isRetryable: true, error });
      Object.assign(message, { sender: me, recipient: address(chains[1].id), isSystem: false, amend });
      return { id: message.id, repair: () => detailed.delete(message.id) && delete message.amend };
    },
    /** Another order of blocks: the newest message comes later, and a stranger's that fails gets its number. */
    reorganize() {
      const own = messages.at(-1);
      const transfer = { ...own.transfer, amount: `${13n * 10n ** 18n}` };
      const stranger = { ...own, transfer, sourceTransaction: keccak256(own.sourceTransaction) };
      own.id = `${own.stream}-${++own.index}`;
      messages.push(stranger);
      for (const [millis] of PLAN) setTimeout(() => tell(stranger), millis + 5);
    },
    close: () => (server.closeAllConnections(), new Promise((resolve) => server.close(resolve))),
  };
}

if (process.argv[1] === import.meta.filename) console.log((await startFakeNode({ port: 8089, hasRoutes: true })).url);
