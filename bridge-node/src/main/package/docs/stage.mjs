// Copies the manual, and the files that it links to, into bridge-node/target/package-docs in the package's layout.
// With --site it writes to target/book/src.
import { copyFileSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { listTree } from './files.mjs';
import { relink } from './relink.mjs';

/** The place in the package of each file or folder of the repository. */
const LAYOUT = {
  '.github/SECURITY.md': 'SECURITY.md',
  'CHANGELOG.md': 'CHANGELOG.md',
  LICENSE: 'LICENSE',
  'bridge-node/src/main/package/README.md': 'README.md',
  'bridge-node/src/main/package/compose': 'compose',
  'bridge-node/src/main/package/helm': 'helm',
  'bridge-node/src/main/package/mallard.service': 'mallard.service',
  'bridge-node/src/main/package/monitoring': 'monitoring',
  'bridge-node/src/main/package/nginx.conf': 'nginx.conf',
  'bridge-node/src/main/package/plugins/README.md': 'plugins/README.md',
  'bridge-node/src/main/resources/dev/mallard/api/openapi.yaml': 'docs/openapi.yaml',
  'bridge-node/clients/typescript/README.md': 'npm/mallard-client.md',
  'contracts-abi/src/main/npm/README.md': 'npm/mallard-contracts.md',
  docs: 'docs',
};

const root = join(import.meta.dirname, '../../../../..');
const output = join(root, process.argv[2] === '--site' ? 'target/book/src' : 'bridge-node/target/package-docs');
const shipped = new Map(
  Object.entries(LAYOUT).flatMap(([from, to]) => listTree(root, from).map((path) => [path, to + path.slice(from.length)])),
);

rmSync(output, { recursive: true, force: true });
for (const [path, place] of shipped) {
  const source = join(root, path);
  const copy = join(output, place);
  if (statSync(source).isDirectory()) continue;
  mkdirSync(dirname(copy), { recursive: true });
  if (path.endsWith('.md')) writeFileSync(copy, relink(readFileSync(source, 'utf8'), path, shipped));
  else copyFileSync(source, copy);
}
