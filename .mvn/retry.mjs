// A deadline and retries for commands that download: npm and Go can wait forever for a response that stalls.
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const ATTEMPTS = 4;
const DEFAULT_SECONDS = 120;
const MAX_SECONDS = 86_400;

/** @type {import('node:child_process').ChildProcess | undefined} */
let running;
for (const signal of /** @type {const} */ (['SIGHUP', 'SIGINT', 'SIGTERM'])) {
  process.on(signal, () => {
    running?.kill('SIGKILL');
    process.exit(128 + constants.signals[signal]);
  });
}

/**
 * Runs a command once, and returns how it failed, or nothing.
 * @param {string[]} command
 * @param {number} seconds
 * @returns {Promise<string | undefined>}
 */
function runOnce([program, ...args], seconds) {
  const child = spawn(program, args, { stdio: ['ignore', 'inherit', 'inherit'] });
  running = child;
  // After SIGTERM, npm would first wait for its downloads.
  const deadline = setTimeout(() => child.kill('SIGKILL'), seconds * 1000);
  return new Promise((resolve) => {
    child.on('error', (error) => resolve(`could not be started: ${error.message}`));
    child.on('exit', (code, signal) => {
      if (code === 0) resolve(undefined);
      else if (child.killed) resolve(`did not finish in ${seconds} s`);
      else resolve(`ended with ${signal ?? `exit code ${code}`}`);
    });
  }).finally(() => clearTimeout(deadline));
}

/**
 * Runs a command until it succeeds or the attempts are used up, and returns whether it succeeded.
 * The deadline doubles each time, and finished files stay in the tool's cache, so a slow link gets through.
 * @param {(attempt: number) => string[]} commandOf the command of each attempt, counted from 1
 */
export async function retry(commandOf) {
  const firstSeconds = Number(process.env.MALLARD_DOWNLOAD_SECONDS || DEFAULT_SECONDS);
  if (!(firstSeconds > 0 && firstSeconds <= MAX_SECONDS)) {
    console.error(`MALLARD_DOWNLOAD_SECONDS must be a number above 0 and at most ${MAX_SECONDS}.`);
    process.exit(2);
  }
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const command = commandOf(attempt);
    const failure = await runOnce(command, firstSeconds * 2 ** (attempt - 1));
    if (!failure) return true;
    console.error(`\`${command.join(' ')}\` ${failure} (attempt ${attempt} of ${ATTEMPTS}).`);
    if (attempt < ATTEMPTS) await sleep(1000);
  }
  console.error(
    `Could not download the packages for ${process.cwd()}. Check the errors above, the network and the registry. ` +
      `On a slow link, raise MALLARD_DOWNLOAD_SECONDS (now ${firstSeconds}).`,
  );
  return false;
}
