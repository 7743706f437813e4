// A network that `./mallard testnet up --dir FOLDER` has started, with real chains and real nodes.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { encodeFunctionData, numberToHex, parseEther, stringToHex, zeroAddress } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';
import { importClient } from './browser.mjs';

const run = promisify(execFile);
/** How Mallard is called: its command and first arguments. */
const mallard = JSON.parse(process.env.MALLARD_COMMAND ?? 'null') ?? [
  path.resolve(import.meta.dirname, '../../../mallard'),
];

/** An account, and the code that it gets: it reverts whatever it is given. */
const FICKLE = '0x00000000000000000000000000000000f1c41e00';
const REVERTS = '0x5f5ffd';
/** A contract that is broken first, and then takes any call. */
const REPAIRED = '0x000000000000000000000000000000004e9a14ed';
const KEY = '0x5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a'; // the third account of test chains
const ACCOUNT = privateKeyToAddress(KEY);

export async function call(url, method, params = []) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const response = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
  const { result, error } = await response.json();
  if (error) throw Object.assign(new Error(), error, { message: `${method}: ${error.message}` });
  return result;
}

export async function joinRealWorld(folder) {
  const { sides } = JSON.parse(fs.readFileSync(path.join(folder, 'network.json'), 'utf8'));
  const [here, there] = sides;
  const [from, to] = sides.map(({ chainId }) => chainId);
  const url = `http://127.0.0.1:${here.nodes[0].restPort}`;
  const { abi } = await fetch(`${url}/v1/deployment`).then((response) => response.json());
  const type = async (...args) => (await run(mallard[0], [...mallard.slice(1), ...args, '--dir', folder])).stdout;
  const command = (...args) => type('testnet', ...args);
  const names = there.nodes.map(({ process }) => process.name);
  const half = names.slice(names.length / 2);

  /** As the administrator, who is the chain's council: a test chain lets anybody be anybody. */
  async function administer(side, functionName, args) {
    const [rpc, bridge] = [side.chainNodes[0].rpcUrl, side.contracts.bridge];
    const word = await call(rpc, 'eth_call', [
      { to: bridge, data: encodeFunctionData({ abi: abi.bridge, functionName: 'admin' }) },
      'latest',
    ]);
    const admin = `0x${word.slice(-40)}`;
    await call(rpc, 'anvil_setBalance', [admin, numberToHex(parseEther('1'))]);
    await call(rpc, 'anvil_impersonateAccount', [admin]);
    const data = encodeFunctionData({ abi: abi.bridge, functionName, args });
    const hash = await call(rpc, 'eth_sendTransaction', [{ from: admin, to: bridge, data }]);
    for (let receipt; !receipt;) {
      receipt = await call(rpc, 'eth_getTransactionReceipt', [hash]);
      if (receipt && Number(receipt.status) !== 1) throw new Error(`${functionName} failed`);
    }
  }

  return {
    url,
    key: KEY,
    type,
    coinThere: there.contracts.wrapped[from].coin,
    tokenThere: there.contracts.token,
    ways: [
      { from, to, token: zeroAddress, amount: '2.5' },
      { from, to, token: here.contracts.token, amount: '25' },
      { from: to, to: from, token: zeroAddress, amount: '1' },
    ],
    // Coins go home to an account that takes none any more once they are on their way: else the page would have warned.
    refused: {
      transfer: { from, to, token: here.contracts.wrapped[to].coin, amount: '0.5', recipient: FICKLE },
      refuse: () => call(there.chainNodes[0].rpcUrl, 'anvil_setCode', [FICKLE, REVERTS]),
      reason: /does not accept the payment.* The tokens were refunded on/,
    },
    async limit() {
      await administer(here, 'setLimit', [
        here.contracts.wrapped[to].token,
        BigInt(to),
        parseEther('100'),
        parseEther('10'),
      ]);
      return { from: to, to: from, token: there.contracts.token, amount: '250' };
    },
    register: (token, ...metadata) =>
      Promise.all([
        administer(here, 'registerHome', [token]),
        administer(there, 'registerWrapped', [BigInt(from), token, ...metadata]),
      ]),
    async sendFailing() {
      const setCode = (code) => call(there.chainNodes[0].rpcUrl, 'anvil_setCode', [REPAIRED, code]);
      await setCode(REVERTS);
      const { connect, fromKey } = await importClient();
      const request = { from, to, recipient: REPAIRED, payload: stringToHex('hello'), gas: 50_000, flags: 16 };
      const message = await (await connect(url, { wallet: fromKey(KEY) })).send(request);
      for await (const known of message.stages())
        if (known.isRetryable) return { ...known, repair: () => setCode('0x00') };
      throw new Error('the message did not fail');
    },
    refill: () => call(there.chainNodes[0].rpcUrl, 'anvil_setBalance', [ACCOUNT, numberToHex(parseEther('10000'))]),
    stopNode: () => command('kill', here.nodes[0].process.name),
    startNode: () => command('restart', here.nodes[0].process.name),
    loseHalf: () => command('kill', ...half),
    bringBack: () => command('restart', ...half),
    close: () => undefined,
  };
}
