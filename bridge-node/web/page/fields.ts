import { getAddress, maxUint256, parseUnits, zeroAddress } from 'viem';
import { ALGORAND_ADDRESS_LENGTH, parseAlgorandAddress } from '../../clients/typescript/algorand-address.js';
import type { Chain, Deployment, NativeToken } from '../../clients/typescript/index.js';
import { parseAddress, trim } from '../../clients/typescript/input.js';
import { endOn } from '../../clients/typescript/routes.js';
import { assetOn, type ListedToken } from '../../clients/typescript/tokens.js';
import { addressOn, count, isClosed, nameOf, symbolOf, tokensOf } from './format.js';

/** The transfer form's state, which the URL holds. */
export interface Fields {
  from: number;
  to: number;
  token: ListedToken | undefined;
  amount: string;
  recipient: string;
  /** Why there is no token, though the address names one. */
  unknown?: string | undefined;
}

/** What the address names, and for the rest what is most likely. What it names and nobody knows is not replaced. */
export function readFields(deployment: Deployment, query: URLSearchParams): Fields {
  const { chains, tokens, nodeChain = 0 } = deployment;
  const wanted = trim(query.get('token') ?? '').toLowerCase();
  const wantedRoute = trim(query.get('route') ?? '').toLowerCase();
  const isNamed = (key: string, { id }: Chain) => !query.get(key) || Number(query.get(key)) === id;
  const ways = chains
    .filter((one) => isNamed('from', one))
    .flatMap((one) =>
      chains.filter((other) => other !== one && isNamed('to', other)).map((other) => [one.id, other.id]),
    )
    // The node tracks only the routes of its own chain, so those come first.
    .sort((one, other) => Number(other.includes(nodeChain)) - Number(one.includes(nodeChain)));
  // An incomplete list may lack a token's wrapped address. The next best token must not take its place.
  const isIncomplete = deployment.isComplete === false;
  const mayCross = (token: ListedToken, from: number, to: number) =>
    isIncomplete && (!wanted || token.home.chain === from) ? token.home.chain === from : crosses(token, from, to);
  const isWanted = (one: ListedToken, from: number) =>
    [symbolOf(deployment, one), one.symbol, addressOn(one, from), assetOn(one, from)?.id].some(
      (name) => name?.toLowerCase() === wanted,
    );
  const bridgedOn = (from: number, to: number) =>
    // Two chains may both call their native token ETH: the source's own comes first.
    [...tokens.filter(({ home }) => home.chain === from), ...tokens].find(
      (one) => mayCross(one, from, to) && (!wanted || isWanted(one, from)),
    );
  const routedOn = (from: number, to: number) =>
    tokensOf(deployment, from).find(
      (one) =>
        one.route &&
        crosses(one, from, to) &&
        (wantedRoute ? namesRoute(wantedRoute, one, from) : !isClosed(one, from, to)) &&
        (!wanted || isWanted(one, from)),
    );
  // A link that names a token but no route means the TokenBridge: an issuer can choose any symbol.
  const tokenOn = ([from = 0, to = 0]: number[]) =>
    wantedRoute ? routedOn(from, to) : (bridgedOn(from, to) ?? (wanted || isIncomplete ? undefined : routedOn(from, to)));
  const way = isIncomplete && !wanted && !wantedRoute ? ways[0] : (ways.find(tokenOn) ?? ways[0]);
  const [from = 0, to = 0] = way ?? chains.map(({ id }) => id);
  const best = way && tokenOn(way);
  const isAmbiguous =
    best &&
    wanted &&
    !wantedRoute &&
    wanted !== addressOn(best, from)?.toLowerCase() &&
    tokensOf(deployment, from).some((one) => one.route && crosses(one, from, to) && isWanted(one, from));
  const token = best && !isAmbiguous && crosses(best, from, to) ? best : undefined;
  const onward = tokens.find((one) => ![from, to].includes(one.home.chain) && addressOn(one, from) && isWanted(one, from));
  const missing = onward && !wantedRoute
    ? `The requested token must first return to ${nameOf(deployment, onward.home.chain)}, its origin chain.`
    : isIncomplete
      ? 'The requested token is currently unavailable.'
      : 'The requested token is not supported on this route.';
  return {
    from,
    to,
    token,
    unknown: !way
      ? 'The requested route is not supported.'
      : isAmbiguous
        ? 'The TokenBridge and a token route both have a token with the requested symbol. Choose one.'
        : !token && (wanted || wantedRoute)
          ? missing
          : undefined,
    amount: query.get('amount') ?? '',
    recipient: query.get('recipient') ?? '',
  };
}

/** Returns how a link names a token's route: by its contract on the source or, if it has none there, as CHAIN:ADDRESS. */
export function routeName({ route }: ListedToken, from: number): string {
  const end = route && (endOn(route, from) ?? route.at[0]);
  return end ? `${end.chain === from ? '' : `${end.chain}:`}${end.address}` : '';
}

function namesRoute(name: string, { route }: ListedToken, from: number): boolean {
  const full = name.includes(':') ? name : `${from}:${name}`;
  return !!route?.at.some(({ chain, address }) => `${chain}:${address.toLowerCase()}` === full);
}

/** The TokenBridge carries a token only from and to its origin chain, and a route between any of its linked chains. */
export function crosses(token: ListedToken, from: number, to: number): boolean {
  if (token.route) return !!endOn(token.route, from)?.destinations.includes(to);
  return [from, to].includes(token.home.chain) && [from, to].every((id) => addressOn(token, id));
}

/** Parses a recipient in its chain's notation. `isTyped` says that the text has an address's length. */
export function readRecipient(text: string, isAlgorand: boolean) {
  const typed = trim(text);
  if (isAlgorand) {
    const { account, problem } = parseAlgorandAddress(typed);
    const isTyped = typed.length >= ALGORAND_ADDRESS_LENGTH || typed.startsWith('0x');
    return { address: account?.address, problem, isTyped };
  }
  const { address, problem } = parseAddress(typed);
  if (address === zeroAddress)
    return { address: undefined, problem: 'It is the zero address, which cannot receive tokens.', isTyped: true };
  return { address: address && getAddress(address), problem, isTyped: typed.length >= zeroAddress.length };
}

/** An amount in the token's smallest unit, or why the text is none. Nothing is rounded. */
export function readAmount(text: string, token: NativeToken | undefined): { units?: bigint; problem?: string } {
  const typed = trim(text);
  if (!typed) return { problem: 'Enter an amount.' };
  if (/^[1-9]\d{0,2},\d{3}$/.test(typed)) {
    const [thousands, decimal] = [typed.replace(',', ''), typed.replace(',', '.')];
    return { problem: `Is that ${thousands} or ${decimal}? Remove the comma, or add a 0 at the end.` };
  }
  // As this page writes numbers, or with a comma before the decimals: some keyboards have nothing else.
  const isGrouped = /^[1-9]\d{0,2}(,\d{3})+(\.\d*)?$/.test(typed);
  const plain = isGrouped ? typed.replaceAll(',', '') : typed.replace(',', '.');
  if (!/^(\d+(\.\d*)?|\.\d+)$/.test(plain)) return { problem: 'Enter a number, such as 12.5.' };
  const decimals = token?.decimals ?? 18;
  if (/[1-9]/.test(plain.split('.')[1]?.slice(decimals) ?? ''))
    return {
      problem: `${token?.symbol} has ${decimals ? `only ${count(decimals, 'decimal')}` : 'no decimals'}.`,
    };
  const units = parseUnits(plain, decimals);
  if (units > maxUint256) return { problem: 'The amount is too large.' };
  return units ? { units } : { problem: 'Enter an amount greater than zero.' };
}
