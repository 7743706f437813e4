// Usage: compare.mjs BASELINE CURRENT [--record]
// Compares two folders of facts. Every released fact must still hold. "X requires Y" is a demand on callers, so it works the
// other way round: it may go, but a released X may not gain one.
import fs from 'node:fs';
import path from 'node:path';

const REQUIRES = ' requires ';
const [baseline, current, mode] = process.argv.slice(2);

/** @param {string} file */
const read = (file) => new Set(fs.readFileSync(file, 'utf8').split('\n').filter(Boolean));

const names = [baseline, current].flatMap((folder) => fs.readdirSync(folder)).filter((name) => name.endsWith('.txt'));
for (const name of new Set(names)) {
  const released = read(path.join(baseline, name));
  const now = read(path.join(current, name));
  const removed = [...released].filter((fact) => !fact.includes(REQUIRES) && !now.has(fact));
  const demanded = [...now].filter((fact) => !released.has(fact) && released.has(fact.split(REQUIRES)[0]));
  for (const fact of removed) console.error(`${name}: removed or changed: ${fact}`);
  for (const fact of demanded) console.error(`${name}: new requirement: ${fact}`);
  if (removed.length + demanded.length > 0) {
    process.exitCode = 1;
  } else if (mode === '--record') {
    fs.writeFileSync(path.join(baseline, name), [...new Set([...released, ...now])].sort().join('\n') + '\n');
  }
}
