// Runs once after the installation. Copies the bundle of Hyperlane's CLI without the lines that start the CLI, which
// would ask npm for a newer version and read the registry on GitHub. The copy exports the bundle's module loader.
import { readFileSync, writeFileSync } from 'node:fs';

const folder = 'node_modules/@hyperlane-xyz/cli/bundle';
const bundle = readFileSync(`${folder}/index.js`);
const startup = bundle.lastIndexOf('/******/ // startup');
if (startup < 0) throw new Error("Hyperlane's bundle has no startup section");
const loader = Buffer.from('export default __nccwpck_require__;\n');
writeFileSync(`${folder}/library.js`, Buffer.concat([bundle.subarray(0, startup), loader]));
