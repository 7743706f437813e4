import { createWalletClient, type EIP1193RequestFn, type Hex, http } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { MallardError } from './errors.js';
import { isSame, trim } from './input.js';
import type { Chain } from './types.js';
import type { Wallet } from './wallet.js';

/** A wallet for scripts: signs with a key, without asking, and knows the chains of the deployment. */
export function fromKey(key: Hex): (chains: Chain[]) => Wallet {
  const account = accountOf(key);
  return (chains) => {
    const clients = chains.map(({ id, name, rpc, nativeToken }) =>
      createWalletClient({
        account,
        chain: {
          id,
          name,
          nativeCurrency: nativeToken ?? { name: 'Ether', symbol: 'ETH', decimals: 18 },
          rpcUrls: { default: { http: [rpc] } },
        },
        transport: http(rpc),
      }),
    );
    let client = clients[0];
    return {
      async request({ method, params }) {
        const [first] = (params ?? []) as [{ chainId?: Hex; from?: Hex; to: Hex; data: Hex; value?: Hex; gas?: Hex }];
        if (method === 'wallet_switchEthereumChain') {
          const next = clients.find(({ chain }) => chain.id === Number(first.chainId));
          if (!next) throw Object.assign(new Error('Unrecognized chain'), { code: 4902 });
          client = next;
          return null;
        }
        if (!client) throw new Error('the deployment has no chain');
        if (method === 'eth_accounts' || method === 'eth_requestAccounts') return [account.address];
        if (method === 'wallet_getCapabilities') return {};
        if (method === 'eth_chainId') return `0x${client.chain.id.toString(16)}`;
        if (method === 'eth_sendTransaction') {
          const { chainId, from, to, data, value, gas } = first;
          // A concurrent call may have switched the chain.
          if (chainId && Number(chainId) !== client.chain.id)
            throw Object.assign(new Error('The request is for another chain'), { code: -32602 });
          if (from && !isSame(from, account.address))
            throw Object.assign(new Error('The request is for another account'), { code: 4100 });
          return client.sendTransaction({ to, data, value: BigInt(value ?? 0), ...(gas && { gas: BigInt(gas) }) });
        }
        return (client.request as EIP1193RequestFn)({ method, params } as never);
      },
    };
  };
}

/** The error has no cause, because that would show the key. */
function accountOf(key: Hex) {
  try {
    return privateKeyToAccount(`0x${trim(key).replace(/^0x/i, '')}`);
  } catch {
    throw new MallardError('no-wallet', 'This is no private key.', 'Give 64 hex digits, with or without 0x.');
  }
}
