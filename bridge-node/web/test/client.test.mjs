// The client as a dapp uses it in Node, against a fake node and fake chains.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { decodeFunctionData, encodeErrorResult, parseAbi, parseEther, zeroAddress, zeroHash } from 'viem';
import { importClient } from './browser.mjs';
import { checked } from './checked-wallet.mjs';
import { startFakeNode } from './fake-node.mjs';

const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const TRANSFER = { from: 31337, to: 31338, token: zeroAddress, amount: parseEther('2') };
let client, node;

before(async () => {
  client = await importClient();
  node = await startFakeNode();
});

after(() => node.close());

/** A wallet that answers some requests by itself. */
function odd(answers) {
  return (chains) => {
    const wallet = client.fromKey(KEY)(chains);
    return checked({
      request: async (request) =>
        answers[request.method] ? answers[request.method](request.params) : wallet.request(request),
    });
  };
}

const connect = (answers = {}) => client.connect(node.url, { wallet: odd(answers) });

/** The call that a wallet is asked to send. */
async function callOf(mallard, act, answers = {}) {
  let call;
  const wallet = odd({
    ...answers,
    eth_sendTransaction([given]) {
      call = given;
      throw { code: 4001 };
    },
  });
  await assert.rejects(act(mallard.withWallet(wallet(mallard.deployment.chains))), { kind: 'rejected' });
  return call;
}

async function follow(message, isReached) {
  for await (const known of message.stages()) if (isReached(known)) return known;
  return assert.fail('it ended before');
}

test('a transfer is followed to its end, though connections break', async () => {
  const message = await (await connect()).transfer(TRANSFER);
  const states = [];
  for await (const { state } of message.stages()) {
    states.push(state);
    if (state !== 'receipt') node.cut();
  }
  assert.equal(states.at(-1), 'receipt');
  const order = ['sent', 'finalized', 'certified', 'crossed', 'quacked', 'executed', 'receipt'];
  assert.deepEqual(
    states,
    order.filter((state) => states.includes(state)),
  );
});

test('a field that there is not is refused, and nothing is sent', async () => {
  const mallard = await connect({ eth_sendTransaction: () => assert.fail('sent') });
  await assert.rejects(mallard.transfer({ ...TRANSFER, callGas: 100_000 }), /no field “callGas”/);
  await assert.rejects(mallard.transfer({ ...TRANSFER, deadline: 1000 }), /A deadline is a Date/);
});

test('after a reorganisation the own message is followed, not the one that has its number now', async () => {
  const message = await (await connect()).transfer(TRANSFER);
  const { id } = message;
  node.reorganize();
  const outcome = await message.outcome();
  assert.equal(outcome.outcome, 'executed');
  assert.equal(outcome.transfer.amount, `${TRANSFER.amount}`);
  assert.notEqual(message.id, id);
});

test('what is run again gets the gas that the Inbox wants', async () => {
  const mallard = await connect();
  const message = await (await mallard.transfer(TRANSFER)).now();
  const { gas } = await callOf(mallard, (own) => own.retry(message));
  assert.ok(Number(gas) >= 2_200_000, gas);
});

test('a retry gets more gas if the chain estimates more', async () => {
  const mallard = await connect();
  const message = await (await mallard.transfer(TRANSFER)).now();
  const { gas } = await callOf(mallard, (own) => own.retry(message), { eth_estimateGas: () => '0x4c4b40' });
  assert.ok(Number(gas) > 5_000_000, gas);
});

test('without an estimate, the reserve for gas follows the cost of a new storage slot', async () => {
  const request = { from: TRANSFER.from, to: TRANSFER.to, token: zeroAddress };
  const maxAmount = async (slotGas) => {
    const eth_call = () => `0x${slotGas.toString(16).padStart(64, '0')}`;
    const eth_estimateGas = () => Promise.reject(new Error('no estimate'));
    return (await connect({ eth_call, eth_estimateGas, eth_gasPrice: () => '0x1' })).maxAmount(request);
  };
  assert.equal((await maxAmount(22_108)) - (await maxAmount(5 * 22_108)), 4n * 4n * 300_000n);
});

test('an answer that was not taken runs again where the message came from', async () => {
  const mallard = await connect();
  const message = await mallard.transfer({ ...TRANSFER, amount: parseEther('14') });
  const { untakenAnswer } = await follow(message, (known) => known.untakenAnswer);
  const { to, data } = await callOf(mallard, (own) => own.retry(message));
  const { args } = decodeFunctionData({ abi: mallard.deployment.abi.inbox, data });
  assert.equal(to, mallard.deployment.chains[0].inbox);
  assert.equal(`${args[0]}-31337-${args[1].index}`, untakenAnswer);
});

test('a refund that waits is paid out on the chain that it came back to', async () => {
  const mallard = await connect();
  const message = await mallard.transfer({ ...TRANSFER, amount: parseEther('1300') });
  const { transfer } = await follow(message, (known) => known.transfer.waits);
  assert.equal(transfer.waits.chain, 31337);
  const { to } = await callOf(mallard, (own) => own.release(message));
  assert.equal(to, mallard.deployment.chains[0].bridge);
});

test('a transaction that failed says why, also with an error that only its contract knows', async () => {
  const [failed, own] = [{ status: '0x0', logs: [], transactionHash: zeroHash }, parseAbi(['error PageTorn(uint256)'])];
  const refuse = async (errorOf) => {
    let calls = 0;
    const mallard = await connect({
      eth_getTransactionReceipt: () => failed,
      eth_sendTransaction: () => zeroHash,
      eth_call() {
        if (calls++) throw { code: 3, message: 'execution reverted', data: errorOf(mallard.deployment.abi) };
        return '0x';
      },
    });
    return mallard.transfer(TRANSFER);
  };
  const notKept = ({ inbox: abi }) => encodeErrorResult({ abi, errorName: 'NotKept', args: [zeroHash] });
  await assert.rejects(refuse(notKept), { contractError: 'NotKept', message: /cannot be retried/ });
  const ended = ({ inbox: abi }) => encodeErrorResult({ abi, errorName: 'TableEnded', args: [1n] });
  await assert.rejects(refuse(ended), { contractError: 'TableEnded', message: /retried or claimed/ });
  const ownSet = ({ bridge: abi }) => encodeErrorResult({ abi, errorName: 'OwnSetExpired', args: [2n, 1n] });
  await assert.rejects(refuse(ownSet), { contractError: 'OwnSetExpired', remedy: /confirmed a later set/ });
  const data = encodeErrorResult({ abi: own, args: [7n] });
  await assert.rejects(
    refuse(() => data),
    { kind: 'refused', data },
  );
});

test('a contract that is not told of its tokens gets them only if that is meant, also by an older node', async () => {
  const mallard = await connect();
  const transfer = { ...TRANSFER, recipient: mallard.deployment.chains[1].registry };
  await assert.rejects(mallard.transfer(transfer), { kind: 'refused', message: /is a contract/, remedy: /accept/ });
  await mallard.transfer(transfer, { accept: ['recipient-is-a-contract'] });
});

test('a transaction that was sped up is followed, one that was cancelled is told of', async () => {
  const sender = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';
  const gone = { hash: zeroHash, from: sender, nonce: '0x0', to: zeroAddress, input: '0x12' };
  /** The chain has another transaction with the same number in its newest block. */
  const replaceBy = (other) => {
    let real;
    return {
      eth_getTransactionByHash: () => gone,
      eth_getTransactionCount: () => '0x1',
      eth_getBlockByNumber: () => ({ transactions: [{ ...gone, ...other, hash: real }] }),
      eth_getTransactionReceipt: async ([hash]) => {
        if (hash === zeroHash) return null;
        const { deployment } = await client.connect(node.url);
        return client
          .fromKey(KEY)(deployment.chains)
          .request({ method: 'eth_getTransactionReceipt', params: [hash] });
      },
      async eth_sendTransaction([call]) {
        const { deployment } = await client.connect(node.url);
        real = await client
          .fromKey(KEY)(deployment.chains)
          .request({ method: 'eth_sendTransaction', params: [call] });
        return zeroHash;
      },
    };
  };
  const message = await (await connect(replaceBy({}))).transfer(TRANSFER);
  assert.match(message.id, /^31337-31338-\d+$/);
  const cancelled = (await connect(replaceBy({ input: '0x' }))).transfer(TRANSFER);
  await assert.rejects(cancelled, { kind: 'replaced', remedy: /try again/ });
});

test('a wallet that fails while it sends may have sent', async () => {
  const timeOut = () => Promise.reject(new Error('the request timed out'));
  const atomic = { wallet_getCapabilities: () => ({ '0x0': { atomic: { status: 'supported' } } }) };
  for (const answers of [{ eth_sendTransaction: timeOut }, { ...atomic, wallet_sendCalls: timeOut }]) {
    const sending = (await connect(answers)).transfer(TRANSFER);
    await assert.rejects(sending, { kind: 'unknown', message: /timed out/, remedy: /before you repeat/ });
  }
});

test('a warning of an overdue message reaches the caller before the wallet is asked', async (t) => {
  node.settings.isOverdue = true;
  t.after(() => (node.settings.isOverdue = false));
  const heard = [];
  const options = { onWarning: ({ code }) => void heard.push(code), onStep: ({ step }) => heard.push(step) };
  await (await connect()).transfer(TRANSFER, options);
  assert.deepEqual(heard, ['overdue', 'confirm', 'sent']);
  const mallard = await connect({ eth_sendTransaction: () => assert.fail('the wallet was asked') });
  const onWarning = () => Promise.reject(new Error('too slow'));
  await assert.rejects(mallard.transfer(TRANSFER, { onWarning }), { message: /too slow/ });
});

test('a refusal for insufficient funds while sending does not promise that nothing will be sent', async () => {
  const mallard = await connect({
    eth_sendTransaction: () => Promise.reject({ code: -32000, message: 'insufficient funds for gas * price + value' }),
  });
  await assert.rejects(mallard.transfer(TRANSFER), { kind: 'balance', remedy: /look it up before you repeat/ });
});

test('what contracts refuse is said before the wallet is asked', async () => {
  const mallard = await connect({ eth_sendTransaction: () => assert.fail('the wallet was asked') });
  const { bridge } = mallard.deployment.chains[0];
  await assert.rejects(mallard.transfer({ ...TRANSFER, recipient: bridge }), {
    kind: 'refused',
    message: /locked permanently/,
  });
  await assert.rejects(mallard.transfer({ ...TRANSFER, amount: parseEther('9000') }), { kind: 'balance' });
});

test('a node that is away, and a wallet that is missing, are named', async () => {
  await assert.rejects(client.connect('http://127.0.0.1:1'), { kind: 'node-away' });
  await assert.rejects(client.connect(`${node.url}/rpc/31337`), { message: /endpoint of a chain/, remedy: /its page/ });
  await assert.rejects((await client.connect(node.url)).transfer(TRANSFER), { kind: 'no-wallet' });
  const withBareKey = await client.connect(node.url, { wallet: `0x${'11'.repeat(32)}` });
  await assert.rejects(withBareKey.transfer(TRANSFER), { kind: 'no-wallet', remedy: /fromKey/ });
});

test('chain ids may be bigints, and addresses upper case', async () => {
  const mallard = await connect();
  const recipient = '0X70997970C51812DC3A010C7D01B50E0D17DC79C8';
  const message = await mallard.transfer({ ...TRANSFER, from: 31337n, to: 31338n, recipient });
  const found = await mallard.messageOf(message.transaction, 31337n);
  assert.equal(found.id, message.id);
  assert.ok(client.isSame(found.transfer.recipient, recipient));
  assert.deepEqual(client.nativeTokenOf(mallard.deployment, 31337n), { symbol: 'ETH', name: 'Ether', decimals: 18 });
});

test('whatever is wrong, the error is a MallardError that names the cause', async () => {
  const mallard = await connect({ eth_sendTransaction: () => assert.fail('sent') });
  const message = { from: 31337, to: 31338, recipient: zeroAddress, payload: '0x', gas: 50_000 };
  const broken = () => {
    throw new RangeError('broken');
  };
  const cases = [
    [() => client.connect(), /no HTTP URL/],
    [() => client.connect('localhost:8080'), /no HTTP URL/],
    [() => client.connect(node.url, null), /no object/],
    [() => client.connect(node.url, { wallet: broken }), /broken/],
    [() => client.fromKey('0x1234'), /^This is no private key.$/],
    [() => mallard.transfer(), /no object/],
    [() => mallard.transfer({ ...TRANSFER, amount: 1.5 }), /“amount” is no exact integer/],
    [() => mallard.transfer({ ...TRANSFER, amount: 1e18 }), /“amount” is no exact integer/],
    [() => mallard.transfer({ ...TRANSFER, amount: -1n }), /“amount” is out of range/],
    [() => mallard.transfer({ ...TRANSFER, to: 2n ** 60n }), /“to” is out of range/],
    [() => mallard.transfer({ ...TRANSFER, recipient: '' }), /“recipient” is no address/],
    [() => mallard.transfer({ ...TRANSFER, refundTo: '0xf39fd6e51aad88F6F4ce6aB8827279cffFb92266' }), /checksum/],
    [() => mallard.transfer({ ...TRANSFER, deadline: new Date('soon') }), /A deadline is a Date/],
    [() => mallard.transfer({ ...TRANSFER, call: { gas: 50_000, data: '0x1' } }), /“call.data” is no byte string/],
    [() => mallard.transfer(TRANSFER, { onstep() {} }), /no field “onstep”/],
    [() => mallard.transfer(TRANSFER, { onStep: broken }), /broken/],
    [() => mallard.send({ ...message, payload: 'hello' }), /“payload” is no byte string/],
    [() => mallard.send({ ...message, flags: 256 }), /“flags” is out of range/],
    [() => mallard.send(message, { onstep() {} }), /no field “onstep”/],
    [() => mallard.message('../status'), /no message ID/],
    [() => mallard.retry(undefined), /no message ID/],
    [() => mallard.showToken(undefined, 31337n), /unexpected/],
    [() => mallard.transfers('me').next(), /“account” is no address/],
    [() => mallard.message('31337-31338-1').stages({ onAway: broken }).next(), /broken/],
    [() => mallard.withWallet({}).transfer(TRANSFER), /no wallet/],
  ];
  for (const [act, cause] of cases) {
    const isNamed = (error) => error instanceof client.MallardError && cause.test(error.message);
    await assert.rejects(async () => act(), isNamed, `${act}`);
  }
});

test('a wallet that announces batches and refuses them is asked for transactions', async () => {
  const mallard = await connect({
    wallet_getCapabilities: () => ({ '0x0': { atomic: { status: 'supported' } } }),
    wallet_sendCalls() {
      throw { code: 4200, message: 'unsupported' };
    },
  });
  assert.match((await mallard.transfer(TRANSFER)).id, /^31337-31338-\d+$/);
});

test('a search goes on through short pages', async () => {
  const mallard = await connect();
  const { messages, next } = await mallard.search('0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266', { limit: 3 });
  assert.deepEqual([messages.length, next], [3, '3']);
});

test('a contract’s words stay one short line, and do not pass for the wallet’s', async () => {
  const words = `user rejected\u001b[2J\n\u202e${'x'.repeat(5_000)}`;
  const data = encodeErrorResult({ abi: parseAbi(['error Error(string)']), args: [words] });
  const mallard = await connect({
    eth_call: () => Promise.reject({ code: 3, message: `execution reverted: ${words}`, data }),
  });
  await assert.rejects(mallard.transfer(TRANSFER), { kind: 'refused', message: /“user rejected\?\[2J\?\?x{1,300}…”$/ });
});

test('a failed transaction stays failed if the wallet then loses its chain', async () => {
  let calls = 0;
  const mallard = await connect({
    eth_call: () => (calls++ ? Promise.reject(new Error('offline')) : '0x'),
    eth_sendTransaction: () => zeroHash,
    eth_getTransactionReceipt: () => ({ status: '0x0', logs: [] }),
  });
  await assert.rejects(mallard.transfer(TRANSFER), { kind: 'refused', message: /failed on its chain/ });
});

test('without details, no forgery is the account’s, and no gateway message goes to the Inbox', async (context) => {
  const mallard = await connect({ eth_sendTransaction: () => assert.fail('sent') });
  const [{ transaction }, { id }] = [node.forge(), node.sendStored()];
  node.settings.hasDetails = false;
  context.after(() => (node.settings.hasDetails = true));
  const victim = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';
  assert.equal(await mallard.messageOf(transaction, 31337, undefined, victim), undefined);
  await assert.rejects(mallard.retry(mallard.message(id)), { problem: 'urn:mallard:problem:no-details-yet' });
});

test('a route that no node tracks is a warning before the wallet signs', async (t) => {
  const [foreign, other] = [await startFakeNode(), await startFakeNode()];
  t.after(() => Promise.all([foreign.close(), other.close()]));
  foreign.settings.isUntracked = other.settings.isUntracked = true;
  const message = { from: 31337, to: 31338, recipient: `0x${'11'.repeat(20)}`, payload: '0x', gas: 50_000 };
  const alone = await client.connect(foreign.url, { wallet: odd({}), fallbacks: [other.url] });
  const onWarning = ({ code }) => assert.fail(`warned of ${code}`);
  await assert.rejects(alone.transfer(TRANSFER, { onWarning }), /warned of route-untracked/);
  await assert.rejects(alone.send(message, { onWarning }), /warned of route-untracked/);
  // A program for 0.4.0 may follow the message on another node, or not at all.
  assert.ok(await callOf(alone, (mallard) => mallard.transfer(TRANSFER)));

  const helped = await client.connect(foreign.url, { fallbacks: [other.url, node.url] });
  assert.deepEqual((await helped.quote(TRANSFER)).warnings, []);
  assert.ok(await callOf(helped, (mallard) => mallard.transfer(TRANSFER)));
});
