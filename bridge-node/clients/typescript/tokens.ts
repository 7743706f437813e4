import { type Address, numberToHex } from 'viem';
import { isSame, readUint64 } from './input.js';
import { endOn } from './routes.js';
import type { Deployment, Token, TokenRoute } from './types.js';

/** A token of the TokenBridge, or that of a token route. */
export type ListedToken = Token & { route?: TokenRoute };

/** Describes a route's token like the TokenBridge's. As in a route's messages, its origin is the transfer's source. */
export function routeToken(route: TokenRoute, source: number): ListedToken {
  const at = route.at.map(({ chain, token }) => ({ chain, address: token }));
  const { chain, token, decimals } = endOn(route, source) ?? (route.at[0] as TokenRoute['at'][number]);
  return { symbol: route.symbol, name: route.name, decimals, home: { chain, address: token }, at, route };
}

/** Returns the address that stands for an Algorand asset in a quote. Asset 0 is ALGO. */
export function assetAddress(id: number | bigint | string): Address {
  return numberToHex(readUint64('asset', id), { size: 20 });
}

export function assetOn({ assets }: Token, chainId: number): NonNullable<Token['assets']>[number] | undefined {
  return assets?.find(({ chain }) => chain === chainId);
}

export function addressOn(token: Token, chainId: number): Address | undefined {
  const asset = assetOn(token, chainId);
  return asset ? assetAddress(asset.id) : token.at.find(({ chain }) => chain === chainId)?.address;
}

export function decimalsOn(token: ListedToken, chainId: number): number {
  return ((token.route ? endOn(token.route, chainId) : assetOn(token, chainId)) ?? token).decimals;
}

export function findToken({ tokens }: Deployment, chainId: number, address: Address): Token | undefined {
  return tokens.find((token) => isSame(addressOn(token, chainId) ?? '', address));
}

/** Returns the smallest amount that can cross, in the source's unit. Every amount sent is a multiple of it. */
export function smallestAmount(token: Token | undefined, from: number, to: number): bigint {
  return token ? 10n ** BigInt(Math.max(0, decimalsOn(token, from) - decimalsOn(token, to))) : 1n;
}

export function roundDown(amount: bigint, smallest: bigint): bigint {
  return amount - (amount % smallest);
}
