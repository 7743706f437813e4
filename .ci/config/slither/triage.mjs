// Usage: node triage.mjs REPORT.json
// Fails if Slither's report has a finding that README.md does not explain, or if an explanation has no finding left.
import fs from 'node:fs';
import path from 'node:path';

/** @typedef {{ type: string, name: string, type_specific_fields?: { parent?: Element } }} Element */
/** @typedef {{ check: string, description: string, elements: Element[] }} Finding */

/** @param {string} cell */
const quoted = (cell) => [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name);

/** The rows of the table as "detector place"; a place is a member, a contract or `*`. */
function readExplained() {
  const rows = fs.readFileSync(path.join(import.meta.dirname, 'README.md'), 'utf8').split('\n');
  return rows
    .filter((row) => row.startsWith('| `'))
    .map((row) => row.split('|'))
    .flatMap(([, detectors, places]) => quoted(detectors).flatMap((d) => quoted(places).map((place) => `${d} ${place}`)));
}

/**
 * The contract, or the contract's member, that holds an element.
 * @param {Element} element
 * @returns {string}
 */
function placeOf({ name, type_specific_fields: fields }) {
  const parent = fields?.parent;
  if (!parent) return name;
  return parent.type === 'contract' ? `${parent.name}.${name}` : placeOf(parent);
}

/** @type {{ success: boolean, error: string | null, results: { detectors?: Finding[] } }} */
const report = JSON.parse(fs.readFileSync(process.argv[2], 'utf8'));
if (!report.success) throw new Error(`Slither failed: ${report.error}`);

const findings = report.results.detectors ?? [];
const explained = readExplained();
const unused = new Set(explained);
const problems = [];
for (const { check, description, elements } of findings) {
  const key = `${check} ${elements.length > 0 ? placeOf(elements[0]) : '*'}`;
  const row = explained.find((candidate) => [key, key.split('.')[0], `${check} *`].includes(candidate));
  if (row) unused.delete(row);
  else problems.push(`Not explained: ${key}\n${description}`);
}
for (const row of unused) problems.push(`No longer found: ${row}\n`);

if (problems.length > 0) {
  process.stderr.write(`${problems.join('\n')}\nSlither: FAILED. Fix the contract, or update .ci/config/slither/README.md.\n`);
  process.exitCode = 1;
} else {
  process.stdout.write(`Slither: passed, ${findings.length} findings explained\n`);
}
