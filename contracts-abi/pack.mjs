// Makes the npm package of what dapps need of the contracts: target/mallard-contracts-VERSION.tgz. Then a stranger's folder, which
// has the package and a compiler and nothing else, must compile the examples.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

const home = import.meta.dirname;
const examples = path.join(home, '../docs/examples');
const target = path.join(home, 'target');
const staged = path.join(target, 'npm');
const stranger = path.join(target, 'stranger');

const contractsOf = (folder) =>
  fs
    .readdirSync(path.join(home, 'src/main/solidity', folder))
    .filter((file) => file.endsWith('.sol'))
    .map((file) => path.basename(file, '.sol'));

const readCompiled = (file) => fs.readFileSync(path.join(target, 'solidity', file), 'utf8');

/** The ABIs of what dapps inherit from, and of the contracts that are deployed: no libraries and no bases. */
function readAbis() {
  const deployed = contractsOf('.').filter((name) => fs.existsSync(path.join(target, 'solidity', `${name}.bin`)));
  const names = [...deployed.filter((name) => readCompiled(`${name}.bin`) !== ''), ...contractsOf('app')];
  const abis = names.map((name) => [name, JSON.parse(readCompiled(`${name}.abi`))]);
  return new Map(abis.filter(([, abi]) => abi.some((item) => item.type === 'function')));
}

/** Each error once, however many contracts have it. */
function errorsOf(abis) {
  const errors = [...abis.values()].flat().filter((item) => item.type === 'error');
  const signature = ({ name, inputs }) => `${name}(${inputs.map((input) => input.type)})`;
  return [...new Map(errors.map((error) => [signature(error), error])).values()];
}

function stage() {
  fs.rmSync(staged, { recursive: true, force: true });
  fs.mkdirSync(path.join(staged, 'abi'), { recursive: true });
  for (const folder of ['src/main/npm', 'src/main/solidity/app']) {
    fs.cpSync(path.join(home, folder), staged, { recursive: true });
  }
  const isForNpm = (file) => !file.endsWith('.java');
  fs.cpSync(examples, path.join(staged, 'example'), { recursive: true, filter: isForNpm });
  fs.copyFileSync(path.join(home, '../LICENSE'), path.join(staged, 'LICENSE'));
  const abis = readAbis();
  for (const [name, abi] of [...abis, ['errors', errorsOf(abis)]]) {
    fs.writeFileSync(path.join(staged, 'abi', `${name}.json`), `${JSON.stringify(abi, null, 1)}\n`);
  }
}

function pack() {
  const options = { cwd: target, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] };
  const args = ['pack', staged, '--offline', '--silent', '--no-update-notifier'];
  return path.join(target, execFileSync('npm', args, options).trim());
}

function compileAsStranger(tarball) {
  const installed = path.join(stranger, 'node_modules/mallard-contracts');
  fs.rmSync(stranger, { recursive: true, force: true });
  fs.mkdirSync(installed, { recursive: true });
  execFileSync('tar', ['-xzf', tarball, '-C', installed, '--strip-components=1']);
  const solc = createRequire(import.meta.url)('solc');
  const read = (file) => ({ content: fs.readFileSync(path.join(installed, 'example', file), 'utf8') });
  // The examples that need OpenZeppelin are compiled by the tests that run them.
  const needsOnlyUs = (file) => file.endsWith('.sol') && !read(file).content.includes('@openzeppelin/');
  const files = fs.readdirSync(path.join(installed, 'example')).filter(needsOnlyUs);
  const sources = Object.fromEntries(files.map((file) => [file, read(file)]));
  const settings = { outputSelection: { '*': { '*': ['evm.bytecode.object'] } } };
  const input = { language: 'Solidity', sources, settings };
  const readImport = (name) => ({ contents: fs.readFileSync(path.join(stranger, 'node_modules', name), 'utf8') });
  const output = JSON.parse(solc.compile(JSON.stringify(input), { import: readImport }));
  for (const complaint of output.errors ?? []) console.error(complaint.formattedMessage);
  const isCompiled = (file) => output.contracts?.[file]?.[path.basename(file, '.sol')].evm.bytecode.object;
  if (output.errors || !files.every(isCompiled)) process.exit(1);
}

stage();
const tarball = pack();
try {
  compileAsStranger(tarball);
} finally {
  fs.rmSync(stranger, { recursive: true, force: true });
}
