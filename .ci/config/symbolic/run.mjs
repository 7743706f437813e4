// Runs halmos for .ci/symbolic: every check on the shipped bytecode, or with --mutants each check on a faulty build.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { compileMutant } from '../mutants/compile.mjs';

const home = path.join(import.meta.dirname, '../../../contracts-abi');
const reportFile = path.join(home, 'target/symbolic/report.json');
/** Halmos's exit code for a check that has a counterexample. */
const counterexample = 1;

/** Each replaces one text in one file. The last three are the faults of contracts 2.1. */
const mutants = [
  {
    checks: ['check_anAcceptedCertificateHasAQuorum'],
    contract: 'Inbox',
    file: 'EcdsaCertificates.sol',
    from: 'if (stake < facts >> 160)',
    to: 'if (stake + 1 < facts >> 160)',
  },
  {
    checks: ['check_theBalanceCoversEscrowAndQueuedPayouts'],
    contract: 'TokenBridge',
    file: 'TokenPayouts.sol',
    from: 'if (sending != 0) revert Reentered();',
    to: '',
  },
  {
    checks: ['check_aRefundIsPaidOnce'],
    contract: 'TokenBridge',
    file: 'TokenBridge.sol',
    from: 'isRefunded[other][refund] = true;\n        isPaid = _tryPay(token, t.refundTo, t.amount);',
    to: 'isPaid = _tryPay(token, t.refundTo, t.amount); isRefunded[other][refund] = true;',
  },
  {
    checks: ['check_eachPayoutFillsABucket', 'check_theLimitBoundsWhatFallsDue'],
    contract: 'TokenBridge',
    file: 'TokenBridge.sol',
    from: 'if (t.amount == 0) revert NothingSent();',
    to: `if (t.amount == 0) revert NothingSent();
      uint192 level = limits[token][destination].used.level;
      limits[token][destination].used.level = t.amount < level ? level - uint192(t.amount) : 0;`,
  },
];

/**
 * @param {Record<string, string>} replaced creation code to use in place of the shipped one, by contract
 * @param {string[]} options
 * @returns {{ name: string, exitcode: number, num_bounded_loops: number }[]} a result for each check
 */
function runHalmos(replaced, options) {
  /** @type {NodeJS.ProcessEnv} */
  const env = { ...process.env, FOUNDRY_PROFILE: 'symbolic' };
  for (const name of ['Inbox', 'TokenBridge']) {
    env[name] = `0x${replaced[name] ?? fs.readFileSync(path.join(home, `target/solidity/${name}.bin`), 'utf8')}`;
  }
  fs.rmSync(reportFile, { force: true });
  const settings = ['--loop', '8', '--solver-threads', '1', '--solver-timeout-assertion', '300s', '--no-status'];
  // Not halmos's default: Yices 2.6.4 answers a query of the limit's checks with a model that does not satisfy it.
  settings.push('--solver-command', path.join(import.meta.dirname, 'solver'));
  const files = ['--forge-build-out', 'target/symbolic/out', '--json-output', reportFile];
  const run = spawnSync('halmos', [...settings, ...files, ...options], { cwd: home, env, encoding: 'utf8', maxBuffer: 1 << 28 });
  assert.ifError(run.error);
  // Halmos prints all bytecode that forge has not compiled.
  console.log((run.stdout + run.stderr).replace(/^WARNING +unknown deployed bytecode:.*\n( +[0-9a-fx]+ *\n)*/gm, ''));
  assert(fs.existsSync(reportFile), 'halmos has run no check');
  return Object.values(JSON.parse(fs.readFileSync(reportFile, 'utf8')).test_results).flat();
}

/** @param {{ name: string }[]} results */
const namesOf = (results) => results.map(({ name }) => name.split('(')[0]).sort();

const mode = process.argv[2];
assert([undefined, '--mutants'].includes(mode), 'usage: .ci/symbolic [--mutants]');
// Halmos would also run the compiled checks of a deleted file.
fs.rmSync(path.dirname(reportFile), { recursive: true, force: true });
if (mode) {
  for (const mutant of mutants) {
    const options = ['--early-exit', '--match-test', `^(${mutant.checks.join('|')})`];
    const results = runHalmos({ [mutant.contract]: compileMutant(`${mutant.contract}.sol`, mutant) }, options);
    const failed = results.filter(({ exitcode }) => exitcode === counterexample);
    assert.deepEqual(namesOf(failed), [...mutant.checks].sort(), 'a check has not failed on its mutant');
  }
  console.log('Symbolic checks: each fails on its mutant');
} else {
  // A loop that was cut short leaves paths unchecked, and halmos only warns of that.
  const passed = runHalmos({}, []).filter((result) => result.exitcode === 0 && result.num_bounded_loops === 0);
  assert.deepEqual(namesOf(passed), mutants.flatMap(({ checks }) => checks).sort(), 'every check must pass, and have a mutant');
  console.log('Symbolic checks: passed');
}
