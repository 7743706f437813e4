import { formatUnits, isAddress, isHash, zeroAddress } from 'viem';
import { algorandKindOf, isEvm } from '../../clients/typescript/families.js';
import type { Chain, Deployment, Message, NativeToken, TransferRequest } from '../../clients/typescript/index.js';
import { isSame, nativeTokenOf } from '../../clients/typescript/index.js';
import { endsOf } from '../../clients/typescript/message.js';
import { printable } from '../../clients/typescript/reasons.js';
import { endOn, findPair, isPurchase, isRejection } from '../../clients/typescript/routes.js';
import {
  addressOn,
  decimalsOn,
  type ListedToken,
  routeToken,
  smallestAmount,
} from '../../clients/typescript/tokens.js';

export { addressOn, endsOf };

/** Bounds on an issuer's text, so that it cannot push the page's own words out of view. */
const SYMBOL_CHARACTERS_MAX = 16;
const NAME_CHARACTERS_MAX = 64;

/** 1,234.5678: exact for people; to the last unit only if asked. */
export function amountOf(units: bigint | string, decimals: number, isWhole = false): string {
  const [whole = '0', part = ''] = formatUnits(BigInt(units), decimals).split('.');
  const leadingZeros = /^0*/.exec(part)?.[0].length ?? 0;
  const digits = isWhole ? decimals : whole === '0' ? leadingZeros + 4 : 4;
  const shown = part.slice(0, digits).replace(/0+$/, '');
  return BigInt(whole).toLocaleString('en') + (shown && `.${shown}`);
}

/** An amount of a chain's native token. */
export function coinsOf(wei: string, { decimals, symbol }: NativeToken, isWhole = false): string {
  return `${amountOf(wei, decimals, isWhole)} ${symbol}`;
}

/** What nodes tell as half a sentence. */
export function sentence(text: string): string {
  const start = text.startsWith('0x') ? text : text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(start) ? start : `${start}.`;
}

export function shorten(hex: string): string {
  return hex.length > 14 ? `${hex.slice(0, 6)}…${hex.slice(-4)}` : hex;
}

export function duration(millis: number): string {
  const seconds = Math.max(0, millis) / 1000;
  if (seconds < 9.95) return `${seconds.toFixed(1)} s`;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3_600)} h`;
  return `${Math.round(seconds / 86_400)} days`;
}

/** For sentences: "about 4 seconds". */
export function roughly(seconds: number): string {
  if (seconds < 1.5) return 'about a second';
  if (seconds < 90) return `about ${Math.round(seconds)} seconds`;
  if (seconds < 7_200) return `about ${Math.round(seconds / 60)} minutes`;
  if (seconds < 172_800) return `about ${Math.round(seconds / 3_600)} hours`;
  return `about ${Math.round(seconds / 86_400)} days`;
}

/** A rate limit's wait, worded as in the quote's warning (`TransferQuote.roundedUp`): "6 days and 3 hours". */
export function roundedUp(seconds: number): string {
  const minutes = Math.ceil(seconds / 60);
  if (minutes < 120) return minutes === 1 ? 'a minute' : `${minutes} minutes`;
  const rest = (number: number, unit: string) => (number ? ` and ${count(number, unit)}` : '');
  if (minutes < 48 * 60) return `${Math.floor(minutes / 60)} hours${rest(minutes % 60, 'minute')}`;
  const hours = Math.ceil(minutes / 60);
  return `${Math.floor(hours / 24)} days${rest(hours % 24, 'hour')}`;
}

/** "1 bundle", "1,204 bundles". */
export function count(number: number, thing: string): string {
  return `${number.toLocaleString('en')} ${thing}${number === 1 ? '' : 's'}`;
}

/** A stage's time, with an asterisk if it is the node's own observation. */
export function stageTime(stage: Message['stages'][number]): string {
  return clock(stage.millis) + (stage.clock === 'node' ? '*' : '');
}

export function clock(millis: number): string {
  const time = new Date(millis);
  const isToday = time.toDateString() === new Date().toDateString();
  const hours = time.toLocaleTimeString('en-GB');
  return isToday ? hours : `${time.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' })}, ${hours}`;
}

/** Formats a share of stake as the command line does: rounded down, but never onto the wrong side of 1/3 or 2/3. */
export function percent(stake: bigint | string, totalStake: string): string {
  const [part, total] = [BigInt(stake), BigInt(totalStake)];
  if (part <= 0n || total <= 0n) return '0 %';
  const least = 3n * part > 2n * total ? 667 : 3n * part > total ? 334 : 0;
  const perMille = Math.max(least, Number((1000n * part) / total));
  return perMille === 0 ? '<0.1 %' : `${perMille / 10} %`;
}

export function chainOf({ chains }: Deployment, id: number): Chain | undefined {
  return chains.find((chain) => chain.id === id);
}

/** The chains that have a token bridge or a token route. A node that supports Algorand's names that network's genesis hash. */
export function tokenChainsOf({ chains, routes = [] }: Deployment): Chain[] {
  return chains.filter(
    ({ id, bridge, genesisHash }) => bridge !== zeroAddress || genesisHash || routes.some((route) => endOn(route, id)),
  );
}

/** Whether the bridge is known to have no two chains between which tokens cross. */
export function isMessagesOnly(deployment: Deployment): boolean {
  return deployment.chains.length > 1 && tokenChainsOf(deployment).length < 2;
}

/** An address or a transaction in short. An application id stays whole, and says what it is. */
export function briefOf(value: string): string {
  return algorandKindOf(value) === 'application' ? `application ${value}` : shorten(value);
}

export function nameOf(deployment: Deployment, id: number): string {
  return chainOf(deployment, id)?.name ?? `Chain ${id}`;
}

/** Replaces "chain 31337" or "Name (chain 31337)" in a node's text by that chain's name, where it is known. */
export function withChainNames(deployment: Deployment, text: string): string {
  const bare = deployment.chains.reduce((rest, { id, name }) => rest.replaceAll(`${name} (chain ${id})`, `chain ${id}`), text);
  return bare.replace(/\bchain (\d+)\b/gi, (words, id: string) => chainOf(deployment, Number(id))?.name ?? words);
}

/** Returns a chain's native token. It has no symbol until the node has described that chain. */
export function coinOf(deployment: Deployment, chain: number): NativeToken {
  const coin = nativeTokenOf(deployment, chain);
  const isListed = deployment.tokens.some(({ home }) => home.chain === chain && home.address === zeroAddress);
  return isListed || chainOf(deployment, chain) ? coin : { ...coin, symbol: 'native tokens' };
}

/** Names a stream by its chains, as in "Alpha → Beta". */
export function routeOf(deployment: Deployment, stream: string): string {
  return stream
    .split('-')
    .map((id) => nameOf(deployment, Number(id)))
    .join(' → ');
}

/** Returns the recipient of the tokens, or else of the message, in its chain's notation. */
export function recipientOf({ transfer, display, recipient }: Message): string {
  return transfer?.display?.recipient ?? transfer?.recipient ?? display?.recipient ?? recipient;
}

/** Returns a token's names and decimals on a chain. A native token is called what its own chain calls it. */
export function namesOf(deployment: Deployment, token: ListedToken, chain = token.home.chain): NativeToken {
  const decimals = decimalsOn(token, chain);
  const origin = token.route ? chain : token.home.chain;
  const isNative = (token.route ? addressOn(token, chain) : token.home.address) === zeroAddress;
  const { symbol, name } = isNative ? nativeTokenOf(deployment, origin) : token;
  if (!token.route) return { symbol, name, decimals };
  return { symbol: printable(symbol.trim(), SYMBOL_CHARACTERS_MAX) || 'tokens', name: printable(name, NAME_CHARACTERS_MAX), decimals };
}

/** Returns the TokenBridge's tokens, and then the routes' as they are sent from a chain. */
export function tokensOf({ tokens, routes = [] }: Deployment, from: number): ListedToken[] {
  return [...tokens, ...routes.map((route) => routeToken(route, from))];
}

/** Whether a token's route takes no new transfer to a chain or, without one, to any. */
export function isClosed({ route }: ListedToken, from: number, to?: number): boolean {
  const end = route && endOn(route, from);
  return !!end?.closed && (to ? [to] : end.destinations).every((chain) => end.closed?.includes(chain));
}

export function symbolOf(deployment: Deployment, token: ListedToken): string {
  return namesOf(deployment, token).symbol;
}

/** As people choose it: two chains may have tokens with the same symbol. */
export function labelOf(deployment: Deployment, token: ListedToken, from: number): string {
  const symbol = symbolOf(deployment, token);
  if (token.route) {
    const alike = tokensOf(deployment, from).filter(
      (one) =>
        (one.route === token.route || (one.route && !isClosed(one, from))) &&
        addressOn(one, from) &&
        symbolOf(deployment, one) === symbol,
    );
    return `${symbol} (route${alike.length > 1 ? ` ${shorten(endOn(token.route, from)?.address ?? '')}` : ''})`;
  }
  const isAlone = deployment.tokens.filter((one) => symbolOf(deployment, one) === symbol).length === 1;
  return isAlone || token.home.chain === from ? symbol : `${symbol} from ${nameOf(deployment, token.home.chain)}`;
}

/** The page of an address or a transaction in a chain's block explorer (EIP-3091), if it has one. */
export function explorerUrl(deployment: Deployment, chain: number, value: string): string | undefined {
  const base = chainOf(deployment, chain)?.explorer;
  const hexKind = isAddress(value, { strict: false }) ? 'address' : isHash(value) && 'tx';
  const kind = isEvm(chainOf(deployment, chain)) ? hexKind : algorandKindOf(value);
  if (!base || !kind || !/^https?:\/\//i.test(base)) return undefined;
  return base.replace(/\/*(?=[?#]|$)/, `/${kind}/${value}`);
}

/** Returns a transfer's token. An unlisted route has none, even if it names one that the TokenBridge carries. */
export function tokenOf(deployment: Deployment, message: Message): ListedToken | undefined {
  const { tokens } = deployment;
  const { token: home, route } = message.transfer ?? {};
  if (route) {
    const pair = findPair(deployment, ...endsOf(message), route);
    return pair && isSame(pair.source.token, home?.homeToken ?? '') ? routeToken(pair.route, pair.source.chain) : undefined;
  }
  return (
    home && tokens.find((token) => token.home.chain === home.homeChain && isSame(token.home.address, home.homeToken))
  );
}

/** Returns the smallest transfer with the same chains and token as a message's, for a quote. */
export function smallestLike(deployment: Deployment, message: Message): TransferRequest | undefined {
  const [from, to] = endsOf(message);
  const known = tokenOf(deployment, message);
  const token = known && addressOn(known, from);
  const route = known?.route && endOn(known.route, from)?.address;
  return token && { from, to, token, amount: smallestAmount(known, from, to), ...(route && { route }) };
}

/** "25 TST", or what the message is if it carries no tokens. */
export function subjectOf(deployment: Deployment, message: Message): string {
  const { transfer } = message;
  if (isPurchase(deployment, message)) return 'Gas purchase';
  if (isRejection(deployment, message)) return 'Refund request';
  if (!transfer) return message.isSystem ? 'System message' : 'Message';
  const token = tokenOf(deployment, message);
  if (!token) return `Unlisted token ${shorten(transfer.token.homeToken)}`;
  const symbol = symbolOf(deployment, token);
  const isAmbiguous = token.route && deployment.tokens.some((one) => symbolOf(deployment, one) === symbol);
  return `${amountOf(transfer.amount, token.decimals)} ${symbol}${isAmbiguous ? ' (route)' : ''}`;
}
