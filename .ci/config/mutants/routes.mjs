// Runs the invariant campaigns of routes and gas pools on faulty builds, for .ci/route-mutants. Each must fail as stated here.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { compileMutant } from './compile.mjs';

const home = path.join(import.meta.dirname, '../../../contracts-abi');
const shipped = path.join(home, 'target/solidity');
/** Tests may read only under target/solidity. */
const folder = path.join(shipped, 'mutant');

const supply = 'RouteSupplyInvariant';
const limit = 'RouteLimitInvariant';
const verifier = 'RouteVerifierInvariant';
const verifierLimit = 'RouteVerifierLimitInvariant';
const pool = 'GasPoolInvariant';

/** Each replaces one text in one file. `fails` has the message with which each of its suites must fail. */
const mutants = [
  {
    name: "the Inbox's answer refunds a transfer",
    fails: { [supply]: 'no transfer is both paid and refunded' },
    file: 'route/TokenRoute.sol',
    from: 'function onReceipt(uint64, uint64, uint8, bytes calldata, bytes calldata) external {}',
    to: `function onReceipt(uint64 other, uint64 index, uint8 outcome, bytes calldata, bytes calldata payload) external {
      if (outcome != 1 && payload.length == TransferPayload.HEAD_BYTES) _refund(other, index, index, payload[TERMS_OFFSET:]);
    }`,
  },
  {
    name: 'a rejected transfer is paid',
    fails: { [supply]: 'no transfer is both paid and refunded' },
    file: 'route/TokenRoute.sol',
    from: 'if (state == State.Rejected) revert AlreadyRejected(transfer);',
    to: '',
  },
  {
    name: 'a waiting transfer is rejected',
    fails: { [supply]: 'no transfer is both paid and refunded' },
    file: 'route/TokenRoute.sol',
    from: '_requireNoneWaits(recordOf[transfer].payout);\n        recordOf[transfer].state = State.Rejected;',
    to: 'recordOf[transfer].state = State.Rejected;',
  },
  {
    name: 'a transfer is paid again after a rewind',
    fails: { [supply]: 'a transfer is paid once' },
    file: 'route/TokenRoute.sol',
    from: 'if (state == State.Paid) return;',
    to: '',
  },
  {
    name: 'a repeated rejection refunds again',
    fails: { [supply]: 'a transfer is refunded once' },
    file: 'route/TokenRoute.sol',
    from: 'recordOf[transfer].state != State.Sent',
    to: 'recordOf[transfer].state == State.Unknown',
  },
  {
    name: 'a payout is deleted after its payment',
    fails: { [supply]: 'a transfer is (paid|refunded) once' },
    file: 'route/RoutePayouts.sol',
    from: 'delete payouts[id];\n        emit DelayedReleased(id, to, token, amount);\n        _settle(transfer, to, amount);',
    to: '_settle(transfer, to, amount); delete payouts[id];',
  },
  {
    name: 'a contract can reject',
    fails: { [supply]: 'a contract cannot make a guarded call' },
    file: 'route/TokenRoute.sol',
    from: 'if (msg.sender != tx.origin) revert OnlyPlainAccount(msg.sender);',
    to: '',
  },
  {
    name: 'dust is taken',
    fails: { [supply]: 'the supply is conserved' },
    file: 'route/TokenRoute.sol',
    from: 'amount -= amount % _unit(decimals - link_.decimals);',
    to: '{}',
  },
  {
    name: 'a cancelled payout still blocks its rejection',
    fails: { [supply]: 'every transfer is paid or refunded in the end' },
    file: 'route/RoutePayouts.sol',
    from: 'recordOf[payout.transfer].payout = 0;',
    to: '',
  },
  {
    name: 'a capacity of zero is no limit',
    fails: { [limit]: 'the limit bounds the loss' },
    file: 'route/RoutePayouts.sol',
    from: 'limit.capacity == 0 || ',
    to: '',
  },
  {
    name: 'a wait is shortened to seven days',
    fails: { [limit]: 'the limit bounds the loss' },
    file: 'route/RoutePayouts.sol',
    from: ' || readyAt >= block.timestamp + RateLimit.WAIT_SECONDS_MAX',
    to: '',
  },
  {
    name: 'a void payout is released',
    fails: { [limit]: 'a void payout never pays' },
    file: 'route/RoutePayouts.sol',
    from: 'if (isVoid) revert PayoutVoid(id);',
    to: '',
  },
  {
    name: 'refunds bypass the limit',
    fails: { [limit]: 'the limit bounds the loss', [verifier]: 'forgers gain nothing' },
    file: 'route/TokenRoute.sol',
    from: '_admit(destination, amount)',
    to: 'block.timestamp',
  },
  {
    name: "a confirmation ignores the entry's hash",
    fails: { [verifier]: 'forgers gain nothing' },
    file: 'route/RoutePayouts.sol',
    from: ' || payout.cause != entryHashes[i]',
    to: '',
  },
  {
    name: "a former verifier's confirmation holds",
    fails: { [verifier]: 'forgers gain nothing' },
    file: 'route/RoutePayouts.sol',
    from: 'payout.confirmedIn == verifierTerm',
    to: 'payout.confirmedIn != 0',
  },
  {
    name: 'with a verifier, a payout uses no capacity',
    fails: { [verifierLimit]: 'the free capacity bounds the loss' },
    file: 'route/RoutePayouts.sol',
    from: 'if ((amount > limit.capacity || amount > limit.room()) && verifier != address(0)) return AWAITS_VERIFIER;',
    to: 'if (verifier != address(0)) return amount > limit.room() ? AWAITS_VERIFIER : block.timestamp;',
  },
  {
    name: 'the daily cap forgets earlier payouts',
    fails: { [pool]: 'the daily cap bounds the (payouts|refunds)' },
    file: 'route/GasPool.sol',
    from: 'uint128(_today(tally) + amount)',
    to: 'uint128(amount)',
  },
  {
    name: 'refunds bypass the daily cap',
    fails: { [pool]: 'the daily cap bounds the refunds' },
    file: 'route/GasPool.sol',
    from: '_count(destination, true, price);',
    to: '',
  },
  {
    name: 'a payout bypasses the purchase cap',
    fails: { [pool]: 'the purchase cap bounds a payout' },
    file: 'route/GasPool.sol',
    from: '_checkPurchaseCap(source, amount);',
    to: '',
  },
  {
    name: 'the sponsor withdraws held prices',
    fails: { [pool]: 'a withdrawal leaves the held prices' },
    file: 'route/GasPool.sol',
    from: 'address(this).balance - held',
    to: 'address(this).balance',
  },
];

/**
 * Runs a suite on the contracts in `folder`, and returns forge's output.
 * @param {string} suite
 */
function runCampaign(suite) {
  // Forge would replay the failures that it has kept, so each run starts without them.
  const failures = path.join(folder, 'failures');
  fs.rmSync(failures, { recursive: true, force: true });
  const env = {
    ...process.env,
    MALLARD_CONTRACTS: path.relative(home, folder),
    FOUNDRY_INVARIANT_SHRINK_RUN_LIMIT: '0',
    FOUNDRY_INVARIANT_FAILURE_PERSIST_DIR: failures,
  };
  const forge = path.join(home, 'node_modules/@foundry-rs/forge-linux-amd64/bin/forge');
  const run = spawnSync(forge, ['test', '--match-contract', `^${suite}$`], { cwd: home, env, encoding: 'utf8', maxBuffer: 1 << 28 });
  assert.ifError(run.error);
  return run.stdout + run.stderr;
}

const chosen = mutants.filter(({ name }) => name.includes(process.argv[2] ?? ''));
assert(chosen.length > 0, 'usage: .ci/route-mutants [PART OF A NAME]');
for (const mutant of chosen) {
  const contract = mutant.file === 'route/GasPool.sol' ? 'GasPool' : 'TokenRoute';
  fs.mkdirSync(folder, { recursive: true });
  for (const file of fs.readdirSync(shipped).filter((name) => name.endsWith('.bin'))) {
    fs.copyFileSync(path.join(shipped, file), path.join(folder, file));
  }
  fs.writeFileSync(path.join(folder, `${contract}.bin`), compileMutant(`route/${contract}.sol`, mutant));
  for (const [suite, message] of Object.entries(mutant.fails)) {
    const failure = /\[FAIL: ([^\]]*)/.exec(runCampaign(suite))?.[1] ?? 'no failure';
    const isKilled = new RegExp(`^${message}`).test(failure);
    console.log(`${isKilled ? 'killed' : 'SURVIVED'}: ${mutant.name}. ${suite}: ${failure}`);
    if (!isKilled) process.exitCode = 1;
  }
}
fs.rmSync(folder, { recursive: true });
