// Usage: node .mvn/npm-ci.mjs [NPM OPTIONS]
// Runs `npm ci` in the working directory with a deadline and retries, and without install scripts.
import { rmSync, writeFileSync } from 'node:fs';
import { retry } from './retry.mjs';

const command = ['npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund', ...process.argv.slice(2)];
// Retries revalidate the cache, whose list of a package's versions may be older than the lock file.
if (!(await retry((attempt) => (attempt === 1 ? [...command, '--prefer-offline'] : command)))) {
  // A later build must not mistake half a package for an installed one.
  rmSync('node_modules', { recursive: true, force: true });
  process.exitCode = 1;
} else if (command.includes('--include=dev')) {
  // Tells Maven that the installation is complete, and has the packages for tests.
  writeFileSync('node_modules/.dev-installed', '');
}
