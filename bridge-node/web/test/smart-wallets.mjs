// Wallets of smart accounts on a real test chain. Each returns what its kind of wallet returns for a request.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { createWalletClient, http, numberToHex, parseEther, publicActions } from 'viem';
import { entryPoint07Address } from 'viem/account-abstraction';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { checked } from './checked-wallet.mjs';
import { call } from './real-world.mjs';

const GAS = 3_000_000n;
const randomHash = generatePrivateKey;
export const randomAddress = () => randomHash().slice(0, 42);

function compile() {
  const solc = createRequire(path.resolve(import.meta.dirname, '../../../contracts-abi/package.json'))('solc');
  const content = fs.readFileSync(path.join(import.meta.dirname, 'Accounts.sol'), 'utf8');
  const settings = { evmVersion: 'prague', outputSelection: { '*': { '*': ['abi', 'evm.deployedBytecode.object'] } } };
  const input = { language: 'Solidity', sources: { all: { content } }, settings };
  const { contracts, errors } = JSON.parse(solc.compile(JSON.stringify(input)));
  if (!contracts) throw new Error(JSON.stringify(errors));
  return contracts.all;
}

/** Installs the stand-ins on a chain of the deployment. */
export async function installAccounts({ id, rpc, bridge }) {
  const built = compile();
  const install = async (name, address = randomAddress()) => {
    await call(rpc, 'anvil_setCode', [address, `0x${built[name].evm.deployedBytecode.object}`]);
    return address;
  };
  const setBalance = (account, wei) => call(rpc, 'anvil_setBalance', [account, numberToHex(wei)]);
  const [token, relay, delegate] = await Promise.all(['StrictToken', 'EntryPoint', 'SmartAccount'].map((n) => install(n)));
  await install('EntryPoint', entryPoint07Address);

  /** The client of a new funded account, so that no two senders share nonces. */
  async function newSponsor() {
    const account = privateKeyToAccount(generatePrivateKey());
    await setBalance(account.address, parseEther('1'));
    return clientOf(account);
  }

  /** Returns the hash. */
  async function sponsor(address, name, functionName, args, more = {}) {
    const { abi } = built[name];
    return (await newSponsor()).writeContract({ address, abi, functionName, args, gas: GAS, chain: null, ...more });
  }

  function clientOf(account) {
    return createWalletClient({ account, transport: http(rpc), pollingInterval: 200 }).extend(publicActions);
  }

  /** Gives an account 100 tokens and an old allowance that is too low. */
  async function fund(account, wei) {
    await setBalance(account, wei);
    const hash = await sponsor(token, 'StrictToken', 'give', [account, 100_000_000n, bridge, 5n]);
    await clientOf().waitForTransactionReceipt({ hash });
  }

  /**
   * @param kind safe, safe-app, user-operation, batch, sponsored, opaque, or key for an externally owned account
   * @param wei all that the account has of the native token
   */
  async function open(kind, wei) {
    const owner = privateKeyToAccount(generatePrivateKey());
    const isContract = !['sponsored', 'opaque', 'key'].includes(kind);
    const account = isContract ? await install('SmartAccount') : owner.address.toLowerCase();
    if (isContract) await call(rpc, 'anvil_setNonce', [account, '0x1']);
    const thirdParty = await install('SmartAccount');
    await Promise.all([fund(account, wei), fund(thirdParty, parseEther('1'))]);
    const hashes = new Map();
    const wallet = { account, requests: [], hashes, isFailing: false, ...checked({ request }) };

    async function submit(given) {
      const calls = given.map(({ to, data, value }) => ({ to, data, value: BigInt(value) }));
      wallet.requests.push(calls);
      if (kind === 'key') return clientOf(owner).sendTransaction({ ...calls[0], chain: null });
      const [name, own] = [randomHash(), wallet.isFailing ? [{ to: bridge, data: '0xdead', value: 0n }] : calls];
      // A third party makes the very same calls first, in the same transaction.
      const operations = [
        { hash: randomHash(), sender: thirdParty, calls },
        { hash: name, sender: account, calls: own },
      ];
      // The first sponsored transaction brings the account's code along.
      const isFirst = !isContract && hashes.size === 0;
      const more = isFirst && {
        authorizationList: [await owner.signAuthorization({ address: delegate, chainId: id, nonce: 0 })],
      };
      const hash = kind.startsWith('safe')
        ? await sponsor(account, 'SmartAccount', 'runAsSafe', [name, own])
        : await sponsor(isContract ? entryPoint07Address : relay, 'EntryPoint', 'handle', [operations], more || {});
      const shown = { sponsored: hash, batch: `batch ${name}` }[kind] ?? name;
      hashes.set(shown, hash);
      return shown;
    }

    async function request({ method, params = [] }) {
      const [first] = params;
      const receipt = () => call(rpc, 'eth_getTransactionReceipt', [hashes.get(first) ?? first]);
      if (method === 'eth_accounts' || (method === 'eth_requestAccounts' && kind !== 'safe-app')) return [account];
      if (method === 'eth_sendTransaction') return submit([first]);
      if (kind === 'batch') {
        if (method === 'wallet_getCapabilities') return { [numberToHex(id)]: { atomic: { status: 'supported' } } };
        if (method === 'wallet_sendCalls') return { id: await submit(first.calls) };
        if (method === 'wallet_getCallsStatus') {
          const mined = await receipt();
          return mined ? { status: wallet.isFailing ? 500 : 200, receipts: [mined] } : { status: 100 };
        }
      }
      if (kind.startsWith('safe') && hashes.has(first)) {
        if (method === 'eth_getTransactionByHash') return { hash: first, from: account, nonce: 0, input: '0x' };
        if (method === 'eth_getTransactionReceipt' && kind === 'safe-app')
          return receipt().then((mined) => mined && { ...mined, transactionHash: first });
      }
      if (method.startsWith('wallet_') || method === 'eth_requestAccounts') throw new Error('not implemented');
      return call(rpc, method, params);
    }
    return wallet;
  }

  const { abi } = built.StrictToken;
  const allowanceOf = (account) =>
    clientOf().readContract({ address: token, abi, functionName: 'allowance', args: [account, bridge] });
  return { token, open, allowanceOf, clientOf, fund, newSponsor };
}
