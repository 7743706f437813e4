// Usage: node .mvn/download.mjs COMMAND...
// Runs a command that downloads with a deadline and retries. It must be safe to kill and repeat.
import { retry } from './retry.mjs';

process.exitCode = (await retry(() => process.argv.slice(2))) ? 0 : 1;
