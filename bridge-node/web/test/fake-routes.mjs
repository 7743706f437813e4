// The fake node's token routes and gas pools.
//
// The whole amount decides what becomes of a route's transfer: 13 fails, 14 fails and its refund is delayed, 1000 is due,
// 2000 awaits the verifier, 3000 is due but the token refuses it, and every other amount arrives.
import {
  decodeFunctionData,
  encodeAbiParameters,
  encodeErrorResult,
  encodeFunctionResult,
  encodePacked,
  keccak256,
  numberToHex,
  parseAbi,
  parseAbiParameters,
  zeroAddress,
} from 'viem';
import { address } from './fake-status.mjs';

export const HOSTILE_SYMBOL = `<img src=x>\u202e${'W'.repeat(200)}`;
export const OFFER = {
  pool: address(0xa00),
  amount: '2000000000000000',
  price: '3000000000000000',
  fee: '100000000000000',
  value: '3150000000000000',
  total: '3300000000000000',
};
export const REJECTION_FEE = 40_000n;
export const WEEK_SECONDS = 7n * 86_400n;
export const nowSeconds = () => BigInt(Math.floor(Date.now() / 1000));

const [PAID, REJECTED] = [3, 4];
const AGE_MILLIS = 10_000;
const isSame = (one, other) => one?.toLowerCase() === other?.toLowerCase();
const payoutAt = ({ chain, address: route }) => ({ chain, route, routePayout: '1', id: '0' });

function listRoutes([north, south], tokens) {
  const end = (chain, other, number, token, decimals, mode) => ({
    chain: chain.id,
    address: address(number),
    token,
    decimals,
    mode,
    needsApproval: mode === 'lock' && token !== zeroAddress,
    issuer: address(0x155),
    verifier: address(0x156),
    destinations: [other.id],
  });
  // The first route locks a token that the TokenBridge carries too.
  return [
    ['T31337', tokens[1].home.address, 0x800],
    ['xETH', zeroAddress, 0x810],
    [HOSTILE_SYMBOL, address(0x829), 0x820],
  ].map(([symbol, token, number]) => ({
    symbol,
    name: `Name of ${symbol}`,
    at: [
      end(north, south, number, token, 18, 'lock'),
      end(south, north, number + 1, address(number + 2), 6, 'erc7802'),
    ],
  }));
}

/** @param node the parts of the fake node that the contracts use */
export function fakeRoutes({ chains, tokens, settings, detailed, readAbi, send, tell, logOf }) {
  const abi = { route: readAbi('TokenRoute'), gasPool: readAbi('GasPool') };
  const routes = listRoutes(chains, tokens);
  const gasPools = chains.map(({ id }, i) => ({
    chain: id,
    address: address(0xa00 + i),
    sponsor: address(0x157),
    destinations: [chains[1 - i].id],
  }));
  const transfers = [];
  /** The calls that routes and pools have executed. */
  const calls = [];
  const heldRejections = [];
  const otherThan = (chain) => chains.find((one) => one !== chain);
  const endsAt = (chain, contract) => {
    const at = routes.find((route) =>
      route.at.some((end) => end.chain === chain.id && isSame(end.address, contract)),
    )?.at;
    return at && [at.find((end) => end.chain === chain.id), at.find((end) => end.chain !== chain.id)];
  };
  const abiAt = (chain, contract) =>
    endsAt(chain, contract) ? abi.route : gasPools.some((pool) => isSame(pool.address, contract)) && abi.gasPool;

  function post(chain, fields, hash, ageMillis) {
    return Object.assign(send(chain, otherThan(chain), undefined, hash, ageMillis), { isSystem: false }, fields);
  }

  function sendTransfer(chain, contract, { amount, recipient, refundTo }, hash, ageMillis) {
    const [here, there] = endsAt(chain, contract);
    const whole = amount / 10n ** BigInt(here.decimals);
    const token = { homeChain: chain.id, homeToken: here.token };
    const transfer = {
      token,
      amount: `${amount}`,
      sender: refundTo,
      recipient,
      refundTo,
      hasCall: false,
      route: here.address,
    };
    const own = { whole, transfer, state: 0, payout: whole >= 1000n ? 1n : 0n, isConfirmed: whole !== 2000n };
    const amend = (message) => {
      if (!message.outcome) return { ...message, transfer, status: 'pending' };
      if (own.isCancelled || whole === 13n || whole === 14n) {
        const error = own.isCancelled
          ? { name: 'Cancelled', text: 'it was cancelled' }
          : { name: 'Error', text: 'the contract reverted with: blocked' };
        const ending = own.isCancelled ? { status: 'cancelled' } : { status: 'failed', outcome: 'failed' };
        const waits =
          own.claim === 'delayed' && !own.isCancelled ? { why: 'pause', ...payoutAt(here) } : undefined;
        if (own.claim && !own.isCancelled) ending.status = waits ? 'refund-delayed' : 'refunded';
        const isFinal = message.isFinal && own.claim === 'refunded';
        return { ...message, ...ending, isFinal, error, transfer: { ...transfer, claim: own.claim, waits } };
      }
      if (!own.payout) return { ...message, transfer, status: 'delivered' };
      const why =
        whole === 2000n
          ? { why: 'verifier', isConfirmed: own.isConfirmed || undefined }
          : { why: 'limit', untilMillis: 1_000 };
      const waits = { ...why, ...payoutAt(there) };
      return {
        ...message,
        transfer: { ...transfer, waits },
        state: 'delayed',
        status: 'payout-delayed',
        isFinal: false,
      };
    };
    const asPlain = (message) => ({ ...message, status: message.outcome ? 'delivered' : 'pending' });
    const fields = {
      sender: here.address,
      recipient: there.address,
      payloadBytes: 100,
      amend: settings.ignoresRoutes ? asPlain : (message) => ({ ...amend(message), ...own.report }),
    };
    own.message = post(chain, fields, hash, ageMillis);
    const types = ['uint64', 'uint64', 'uint64', 'uint256', 'address', 'address'];
    own.key = keccak256(encodePacked(types, [chain.id, there.chain, own.message.index, amount, refundTo, recipient]));
    transfers.push(own);
    detailed.set(own.message.id, {
      get held() {
        return own.payout && !own.read ? { isPaused: !!own.isPaused, awaitsVerifier: !own.isConfirmed } : undefined;
      },
      get hasHoldEnded() {
        return own.read === 'ended' || undefined;
      },
    });
    return own;
  }

  /** Every waiting payout has the id 1, and the last one whose record was read is meant. */
  let selected;
  const isProtected = (caller) =>
    !settings.isOf050 &&
    selected.whole === 3000n &&
    !isSame(caller, selected.transfer.recipient) &&
    !(selected.cancellableAt <= nowSeconds());

  function call(chain, { from, to, data }) {
    const ownAbi = abiAt(chain, to);
    if (!ownAbi) return undefined;
    const { functionName, args } = decodeFunctionData({ abi: ownAbi, data });
    const result = (value) => ({ result: encodeFunctionResult({ abi: ownAbi, functionName, result: value }) });
    const revert = (errorName, args = [], errors = ownAbi) => ({
      error: { code: 3, message: 'execution reverted', data: encodeErrorResult({ abi: errors, errorName, args }) },
    });
    if (functionName === 'quoteRejection') return result(REJECTION_FEE);
    if (functionName === 'records') {
      selected = transfers.find(({ key }) => key === args[0]);
      return result([selected?.state ?? 0, selected?.payout ?? 0n]);
    }
    if (functionName === 'cancellableAt')
      return settings.isOf050 ? { error: { code: 3, message: 'execution reverted' } } : result(selected.cancellableAt ?? 0n);
    if (functionName === 'delayed') return result([zeroAddress, selected.readyAt, selected.transfer.recipient, 0n, 1n]);
    if (functionName === 'releaseOrCancel' && isProtected(from) && selected.cancellableAt)
      return revert('NotCancellable', [...args, selected.cancellableAt]);
    if (functionName.startsWith('release') && !selected.isConfirmed) return revert('NotConfirmed', args);
    if (functionName === 'release' && selected.whole === 3000n)
      return revert('Error', ['blocked'], parseAbi(['error Error(string)']));
    if (functionName === 'reject' && selected.state === PAID) return revert('AlreadyPaid', [selected.key]);
    if (functionName === 'buy' && settings.poolError) return revert(...settings.poolError);
    return { result: '0x' };
  }

  function buy(chain, buyer, [destination, recipient, amount, price], hash) {
    const { isPoolEmpty } = settings;
    const amend = (message) => {
      if (!message.outcome) return { ...message, status: 'pending' };
      if (!isPoolEmpty) return { ...message, status: 'delivered' };
      return {
        ...message,
        status: 'failed',
        outcome: 'failed',
        error: { name: 'PoolTooSmall', text: 'the gas pool is empty' },
      };
    };
    const [sender, peer] = [chain, otherThan(chain)].map(
      ({ id }) => gasPools.find((pool) => pool.chain === id).address,
    );
    const { id, index } = post(chain, { sender, recipient: peer, payloadBytes: 128, amend }, hash);
    const types = parseAbiParameters('address, uint256, address, uint256');
    detailed.set(id, { payload: encodeAbiParameters(types, [recipient, amount, buyer, price]) });
    if (!isPoolEmpty) Object.assign(settings, { lacksGas: false, weiLeft: undefined });
    return ['GasBought', { destination, index: BigInt(index), buyer, recipient, amount, price }];
  }

  function reject(chain, contract, [source, index], hash) {
    const own = selected;
    const [sender, recipient] = endsAt(chain, contract).map((end) => end.address);
    const message = post(chain, { sender, recipient, payloadBytes: 80 }, hash);
    own.state = REJECTED;
    const refund = own.whole === 14n ? { claim: 'delayed', payout: 1n } : { claim: 'refunded' };
    const deliver = () => tell(Object.assign(own, refund).message);
    if (settings.holdsRejections) heldRejections.push(deliver);
    else setTimeout(deliver, 3_100).unref();
    return ['TransferRejected', { source, index, transfer: own.key, message: BigInt(message.index) }];
  }

  function release(id) {
    const isCancelled = selected.whole === 3000n;
    Object.assign(selected, {
      payout: 0n,
      isCancelled: isCancelled || selected.isCancelled,
      state: isCancelled ? 0 : PAID,
      claim: selected.claim && 'refunded',
    });
    tell(selected.message);
    return [
      isCancelled ? 'DelayedCancelled' : 'DelayedReleased',
      { id, recipient: selected.transfer.recipient, token: zeroAddress },
    ];
  }

  /** Returns the logs, or nothing if the transaction is for another contract. */
  function execute(chain, from, { to, data, value, gas }, hash) {
    const ownAbi = abiAt(chain, to);
    if (!ownAbi) return undefined;
    const { functionName, args } = decodeFunctionData({ abi: ownAbi, data });
    calls.push({ chain: chain.id, to, functionName, args, value, gas });
    const actions = {
      send([destination, recipient, amount, , refundTo]) {
        const { message, transfer } = sendTransfer(chain, to, { amount, recipient, refundTo }, hash);
        const token = transfer.token.homeToken;
        return ['TransferSent', { destination, index: BigInt(message.index), sender: from, token, recipient, amount }];
      },
      buy: () => buy(chain, from, args, hash),
      reject: () => reject(chain, to, args, hash),
      release: ([id]) => release(id),
      releaseOrCancel([id]) {
        if (!isProtected(from)) return release(id);
        selected.cancellableAt = nowSeconds() + WEEK_SECONDS;
        return ['PayoutRefused', { id, cancellableAt: selected.cancellableAt }];
      },
    };
    return [logOf(to, ownAbi, ...actions[functionName](args))];
  }

  function amendQuote(query, quote) {
    const chain = chains.find(({ id }) => id === Number(query.get('from')));
    if (settings.lacksGas && (query.has('recipient') || query.has('account'))) {
      const text = `The recipient has no gas on chain ${query.get('to')}.`;
      quote.warnings.push({ code: 'recipient-without-gas', text, remedy: 'Fund it there.', isFatal: false });
      if (!settings.isPoolClosed) quote.gas = OFFER;
    }
    const [here, there] = endsAt(chain, query.get('route')) ?? [];
    if (!here) return quote;
    const asked = BigInt(query.get('amount'));
    const amount = asked - (asked % 10n ** BigInt(Math.max(0, here.decimals - there.decimals)));
    const trust =
      `Holders trust the route's issuer (${here.issuer}). Every chain of the route has a verifier. Unless a verifier ` +
      'colludes with them, validators and administrators can take no more than the rate limits allow.';
    const refund = `A transfer that fails is refunded only after a transaction on chain ${there.chain}.`;
    return {
      ...quote,
      amount: `${amount}`,
      value: `${BigInt(quote.fee) + (here.token === zeroAddress ? amount : 0n)}`,
      // A client must not approve where the deployment says that no approval is needed.
      allowance: '0',
      balanceThere: '0',
      route: { address: here.address, awaitsVerifier: amount === 2000n * 10n ** 18n, trust, refund },
    };
  }

  return {
    routes,
    calls,
    call,
    execute,
    amendQuote,
    /** Lets the rejections reach their source, which wait while `settings.holdsRejections` is set. */
    deliverRejections: () => heldRejections.splice(0).forEach((deliver) => deliver()),
    quotePurchase: (query) => ({ gas: { ...OFFER, amount: query.get('amount') }, warnings: settings.warnings ?? [] }),
    amendDeployment: (deployment) => ({ ...deployment, routes, gasPools, abi: { ...deployment.abi, ...abi } }),
    /**
     * Adds a transfer of an account to itself that has its outcome already. In a `change`, `report` overrides fields of
     * the message, and `read` is what the node reads from the route in place of its payout: `nothing` or `ended`.
     */
    sendEarlier(whole, account, { route = 0, from = 0 } = {}) {
      const { address: contract, decimals } = routes[route].at[from];
      const terms = { amount: BigInt(whole) * 10n ** BigInt(decimals), recipient: account, refundTo: account };
      const own = sendTransfer(chains[from], contract, terms, keccak256(numberToHex(transfers.length)), AGE_MILLIS);
      if (!own.payout && whole !== 13 && whole !== 14) own.state = PAID;
      const change = (state) => tell(Object.assign(own, state).message);
      return { id: own.message.id, transfer: own.transfer, change, confirm: () => change({ isConfirmed: true }) };
    },
  };
}
