// Safe 1.5 and ERC-4337's EntryPoint 0.8 with its accounts, from their makers' artifacts, on a real test chain.
import { createRequire } from 'node:module';
import { concat, encodeFunctionData, encodePacked, numberToHex, pad, parseEther, size, zeroAddress } from 'viem';
import { entryPoint08Address } from 'viem/account-abstraction';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { checked } from './checked-wallet.mjs';
import { call } from './real-world.mjs';
import { randomAddress } from './smart-wallets.mjs';

const require = createRequire(import.meta.url);
const ofSafe = (name, folder = '') =>
  require(`@safe-global/safe-smart-account/build/artifacts/contracts/${folder}${name}.sol/${name}.json`);
const of4337 = (name) => require(`@account-abstraction/contracts/artifacts/${name}.json`);

/** A paymaster's code that accepts every operation: it returns an empty context and zero. */
const PAYS_ALL = '0x60405f5260605ff3';
const GAS = 8_000_000n;
const pair = (high, low) => concat([high, low].map((half) => numberToHex(half, { size: 16 })));

export const REAL_KINDS = ['Safe', 'Safe with MultiSend', 'SimpleAccount', 'Simple7702Account'];

/** @param accounts the stand-ins of the same chain, for their token */
export async function installRealAccounts({ id, rpc }, { clientOf, fund, newSponsor }) {
  const chain = clientOf();
  const mined = async (hash) => {
    const receipt = await chain.waitForTransactionReceipt({ hash: await hash });
    if (receipt.status !== 'success') throw new Error(`transaction ${receipt.transactionHash} reverted`);
    return receipt;
  };
  const deploy = async ({ abi, bytecode }, ...args) => {
    const { contractAddress } = await mined((await newSponsor()).deployContract({ abi, bytecode, args, chain: null }));
    return { abi, address: contractAddress };
  };
  const read = (contract, functionName, ...args) => chain.readContract({ ...contract, functionName, args });
  const write = async (contract, functionName, args, more) =>
    (await newSponsor()).writeContract({ ...contract, functionName, args, gas: GAS, chain: null, ...more });

  /** Accounts and the client know the EntryPoint by its address, so its constructor runs there. */
  async function installEntryPoint() {
    const [{ abi, bytecode }, address, paymaster] = [of4337('EntryPoint'), entryPoint08Address, randomAddress()];
    await call(rpc, 'anvil_setCode', [address, bytecode]);
    const { data } = await chain.call({ to: address });
    await mined((await newSponsor()).sendTransaction({ to: address, gas: GAS, chain: null }));
    await call(rpc, 'anvil_setCode', [address, data]);
    await call(rpc, 'anvil_setCode', [paymaster, PAYS_ALL]);
    const [factory] = await Promise.all([
      deploy(of4337('SimpleAccountFactory'), address),
      mined(write({ abi, address }, 'depositTo', [paymaster], { value: parseEther('0.5') })),
    ]);
    return { entryPoint: { abi, address }, paymaster, factory };
  }

  const [{ entryPoint, paymaster, factory }, singleton, proxies, multiSend, delegate] = await Promise.all([
    installEntryPoint(),
    deploy(ofSafe('SafeL2')),
    deploy(ofSafe('SafeProxyFactory', 'proxies/')),
    deploy(ofSafe('MultiSendCallOnly', 'libraries/')),
    deploy(of4337('Simple7702Account')),
  ]);

  // Each kind has an account, and submits calls: that returns the wallet's ID and the chain's hash.

  async function openSafe(owner) {
    const args = [[owner.address], 1n, zeroAddress, '0x', zeroAddress, zeroAddress, 0n, zeroAddress];
    const setup = encodeFunctionData({ abi: singleton.abi, functionName: 'setup', args });
    const { logs } = await mined(write(proxies, 'createProxyWithNonce', [singleton.address, setup, 0n]));
    const safe = { abi: singleton.abi, address: logs[0].address };
    const pack = ({ to, value, data }) =>
      encodePacked(['uint8', 'address', 'uint256', 'uint256', 'bytes'], [0, to, value, BigInt(size(data)), data]);
    async function submit(calls) {
      const all = encodeFunctionData({ abi: multiSend.abi, args: [concat(calls.map(pack))] });
      const what = calls.length > 1 ? [multiSend.address, 0n, all, 1] : [calls[0].to, calls[0].value, calls[0].data, 0];
      // With a safeTxGas, the chain's transaction succeeds even if the call fails.
      const fields = [...what, 1_000_000n, 0n, 0n, zeroAddress, zeroAddress];
      const hash = await read(safe, 'getTransactionHash', ...fields, await read(safe, 'nonce'));
      return [hash, await write(safe, 'execTransaction', [...fields, await owner.sign({ hash })])];
    }
    return { account: safe.address, submit };
  }

  /** The first operation creates the account, or brings its delegation along. */
  async function open4337(owner, isDelegated) {
    const sender = isDelegated ? owner.address : await read(factory, 'getAddress', owner.address, 0n);
    const creation = encodeFunctionData({ abi: factory.abi, functionName: 'createAccount', args: [owner.address, 0n] });
    async function submit(calls) {
      const nonce = await read(entryPoint, 'getNonce', sender, 0n);
      const args = [calls.map(({ to, value, data }) => ({ target: to, value, data }))];
      const operation = {
        sender,
        nonce,
        initCode: nonce === 0n && !isDelegated ? concat([factory.address, creation]) : '0x',
        callData: encodeFunctionData({ abi: delegate.abi, functionName: 'executeBatch', args }),
        accountGasLimits: pair(500_000, 1_000_000),
        preVerificationGas: 50_000n,
        gasFees: pair(1, 10n ** 10n),
        paymasterAndData: concat([paymaster, pair(50_000, 0)]),
        signature: pad('0x'),
      };
      const hash = await read(entryPoint, 'getUserOpHash', operation);
      operation.signature = await owner.sign({ hash });
      const authorization = await owner.signAuthorization({ address: delegate.address, chainId: id, nonce: 0 });
      const more = nonce === 0n && isDelegated ? { authorizationList: [authorization] } : {};
      return [hash, await write(entryPoint, 'handleOps', [[operation], randomAddress()], more)];
    }
    return { account: sender, submit };
  }

  /** A wallet whose account has 100 tokens, an old allowance and `wei`, and pays no gas. */
  async function open(kind, wei) {
    const owner = privateKeyToAccount(generatePrivateKey());
    const opened = await (kind.startsWith('Safe') ? openSafe(owner) : open4337(owner, kind === 'Simple7702Account'));
    const account = opened.account.toLowerCase();
    await fund(account, wei);
    const hashes = new Map();
    const wallet = { account, values: [], isFailing: false, run, ...checked({ request }) };

    async function submit(given) {
      const calls = given.map(({ to, data, value }) => ({ to, data, value: BigInt(value) }));
      wallet.values.push(calls.at(-1).value);
      const [shown, hash] = await opened.submit(wallet.isFailing ? [{ ...calls[0], data: '0xdead' }] : calls);
      hashes.set(shown, hash);
      return shown;
    }

    /** Makes calls as one batch; the chain's hash. */
    async function run(calls) {
      return (await mined(hashes.get(await submit(calls)))).transactionHash;
    }

    async function request({ method, params = [] }) {
      if (['eth_accounts', 'eth_requestAccounts'].includes(method)) return [account];
      if (method === 'eth_sendTransaction') return submit(params);
      if (kind === 'Safe with MultiSend') {
        if (method === 'wallet_getCapabilities') return { [numberToHex(id)]: { atomic: { status: 'supported' } } };
        if (method === 'wallet_sendCalls') return { id: await submit(params[0].calls) };
        if (method === 'wallet_getCallsStatus') {
          const receipt = await call(rpc, 'eth_getTransactionReceipt', [hashes.get(params[0])]);
          return receipt ? { status: 200, receipts: [receipt] } : { status: 100 };
        }
      }
      if (method.startsWith('wallet_')) throw new Error('not implemented');
      return call(rpc, method, params);
    }
    return wallet;
  }

  return { open, balanceOf: (address) => chain.getBalance({ address }) };
}
