// A real browser with a wallet in it that signs real transactions.
import path from 'node:path';
import chromium from '@sparticuz/chromium';
import { chromium as playwright } from 'playwright-core';
import { checked } from './checked-wallet.mjs';

const web = path.resolve(import.meta.dirname, '../../target/web');

/** The client as it is published; a dapp installs viem beside it. */
export async function importClient(entry = 'index.js') {
  return import(path.join(web, 'client', entry));
}

/** How this file ends if the system lacks what a browser needs. */
const LIBRARY_MISSING = 77;

export async function startBrowser() {
  // As it comes, a second tab finds nobody to draw it, and pages may do what no browser lets them.
  const unwanted = ['--single-process', '--disable-web-security', '--allow-running-insecure-content'];
  // The page needs no graphics card, and emulating one takes most of the browser's time.
  const isForGraphics = (arg) => /gpu|swiftshader|use-gl/.test(arg);
  const args = [...chromium.args.filter((arg) => !unwanted.includes(arg) && !isForGraphics(arg)), '--disable-gpu'];
  // Wallets' libraries name their vendors' hosts, which no test may reach.
  args.push('--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost');
  return playwright.launch({ executablePath: await chromium.executablePath(), args }).catch((error) => {
    const [, library] = /error while loading shared libraries: ([^:\s]+)/.exec(error.message) ?? [];
    if (!library) throw error;
    const remedy = 'Install it; on Debian and Ubuntu: apt-get install libnss3';
    throw Object.assign(new Error(`The test browser can't start: this system has no ${library}. ${remedy}`), {
      library,
    });
  });
}

/**
 * A tab with the page of a node.
 *
 * @param wallet EIP-1193, run outside the browser; it introduces itself as browsers' wallets do (EIP-6963)
 */
export async function openPage(browser, url, wallet, options = {}) {
  const context = await browser.newContext({
    viewport: { width: 1180, height: 860 },
    reducedMotion: 'reduce',
    ...options,
  });
  await context.exposeFunction('askTestWallet', async (request) => {
    try {
      return { result: await checked(wallet).request(request) };
    } catch ({ code, message, data }) {
      return { error: { code, message, data } };
    }
  });
  await context.addInitScript(() => {
    const provider = {
      on() {},
      async request({ method, params }) {
        const { result, error } = await globalThis.askTestWallet({ method, params });
        if (error) throw Object.assign(new Error(error.message), error);
        return result;
      },
    };
    const icon = 'data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg"><circle r="99" fill="%23e07a1f"/></svg>';
    const info = Object.freeze({
      uuid: '350670db-19fa-4704-a166-e52e178b59d2',
      name: 'Test wallet',
      icon,
      rdns: 'dev.mallard.test',
    });
    const announce = () =>
      dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: Object.freeze({ info, provider }) }));
    addEventListener('eip6963:requestProvider', announce);
  });
  const page = await context.newPage();
  page.mistakes = [];
  page.on('pageerror', (error) => page.mistakes.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error' && !/Failed to load resource|ERR_/.test(message.text()))
      page.mistakes.push(message.text());
  });
  await page.goto(`${url}/`);
  return page;
}

// Called by itself it says whether a browser can start here.
if (process.argv[1] === import.meta.filename) {
  try {
    await (await startBrowser()).close();
  } catch (error) {
    console.log(error.library ? error.message : error);
    process.exit(error.library ? LIBRARY_MISSING : 1);
  }
}
