// Usage: snapshot.mjs CHECKOUT OUTPUT
// Writes the REST API, the contract ABIs and the client's types of a built checkout, one fact a line.
import fs from 'node:fs';
import path from 'node:path';
import { abiFacts } from './abi.mjs';
import { clientFacts } from './client-types.mjs';
import { openApiFacts } from './openapi.mjs';

const [checkout, output] = process.argv.slice(2);
const snapshots = {
  'abi.txt': abiFacts(path.join(checkout, 'contracts-abi/target/npm/abi')),
  'client-types.txt': clientFacts(path.join(checkout, 'bridge-node/target/web/client/index.d.ts')),
  'openapi.txt': openApiFacts(path.join(checkout, 'bridge-node/src/main/resources/dev/mallard/api/openapi.yaml')),
};
for (const [name, facts] of Object.entries(snapshots)) fs.writeFileSync(path.join(output, name), [...facts].join('\n'));
