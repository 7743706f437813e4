// Builds the page that a node serves, and the client's package. Called by Maven when something here has changed.
// `npm run build page` builds the page alone, which is much faster.
//
//   target/classes/dev/mallard/page/   the page, each file with a compressed one beside it
//   target/mallard-client-VERSION.tgz  the client, for `npm install`
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import openapiTypes, { astToString } from 'openapi-typescript';
import typescript from 'typescript';
import { licensesOf } from './licenses.mjs';

const run = promisify(execFile);
const here = import.meta.dirname;
const target = path.resolve(here, '../target');
const page = path.join(target, 'classes/dev/mallard/page');
const clientSources = path.resolve(here, '../clients/typescript');
const client = path.join(target, 'web/client');
const openapi = path.resolve(here, '../src/main/resources/dev/mallard/api/openapi.yaml');

/** Returns a plugin that replaces text in a package's file, and fails once an upgrade has removed that text. */
function patch(filter, text, replacement) {
  const load = (file) => {
    const source = fs.readFileSync(file.path, 'utf8');
    const contents = source.replaceAll(text, replacement);
    if (contents === source) throw new Error(`${file.path} has changed: review its patch in build.mjs`);
    return { contents };
  };
  return { name: 'patch', setup: ({ onLoad }) => onLoad({ filter }, load) };
}

const patches = [
  // use-wallet embeds libraries, without their licences, for wallets that the page does not offer.
  patch(/@txnlab\/use-wallet\/dist\/index\.js$/, /^\/\/ \.\.\/\.\.\/node_modules\/.*?(?=^\/\/ src\/)/gms, ''),
  // A wrong end tag hides the link to the app, and leaves an empty dialog on a phone.
  patch(/defly-connect\/dist\/App-\w+\.js$/, '</pera-wallet-modal-header/>', '</defly-wallet-modal-header>'),
];

async function buildPage() {
  const { metafile } = await build({
    absWorkingDir: here,
    metafile: true,
    entryPoints: { page: path.join(here, 'page/main.tsx'), style: path.join(here, 'page/style.css') },
    outdir: page,
    bundle: true,
    splitting: true,
    minify: true,
    format: 'esm',
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    // use-wallet imports these packages only for wallets that the page does not offer.
    external: ['font.woff2', '@agoralabs-sh/*', '@walletconnect/modal', '@walletconnect/sign-client', '@web3auth/*'],
    plugins: patches,
    // WalletConnect reads Node's `global` while it loads.
    define: { global: 'globalThis' },
    alias: {
      'lottie-web': './page/algorand/no-animations.ts',
      '@evanhahn/lottie-web-light': './page/algorand/no-animations.ts',
    },
    logLevel: 'warning',
  });
  const font = '../node_modules/@fontsource-variable/hanken-grotesk/files/hanken-grotesk-latin-wght-normal.woff2';
  fs.copyFileSync(path.join(here, font), path.join(page, 'font.woff2'));
  const bundled = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
  fs.writeFileSync(path.join(page, 'licenses.txt'), licensesOf([...bundled, font]));
  for (const name of ['icon.svg', 'index.html']) fs.copyFileSync(path.join(here, 'page', name), path.join(page, name));
  for (const name of fs.readdirSync(page).filter((one) => /\.(js|css|svg|html|txt)$/.test(one))) {
    const file = path.join(page, name);
    fs.writeFileSync(`${file}.gz`, gzipSync(fs.readFileSync(file), { level: 9 }));
  }
}

/** Writes the client as it is published. `./mvnw verify -Plint` checks the types. */
async function buildClient() {
  const hex = typescript.factory.createTypeReferenceNode('`0x${string}`');
  const transform = ({ pattern }) => (pattern?.startsWith('^0x') ? hex : undefined);
  const types = await openapiTypes(pathToFileURL(openapi), { transform });
  fs.writeFileSync(path.join(client, 'api.d.ts'), astToString(types));
  const tsc = path.join(here, '../node_modules/typescript/bin/tsc');
  await run(process.execPath, [tsc, '--project', clientSources, '--noCheck', '--outDir', client]);
  for (const name of ['package.json', 'README.md'])
    fs.copyFileSync(path.join(clientSources, name), path.join(client, name));
  fs.copyFileSync(path.resolve(target, '../../LICENSE'), path.join(client, 'LICENSE'));
  await run('npm', ['pack', '--silent', '--pack-destination', target], { cwd: client });
}

fs.rmSync(page, { recursive: true, force: true });
fs.mkdirSync(client, { recursive: true });
try {
  await Promise.all([buildPage(), ...(process.argv[2] === 'page' ? [] : [buildClient()])]);
  fs.writeFileSync(path.join(target, 'web/built'), ''); // for Maven: everything is there
} catch (error) {
  console.error(error.stdout || error);
  process.exit(1);
}
