// Takes the screenshots of docs/page, with sample data from the fake node: `npm run pictures`, after a build with -Psystem.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { keccak256, numberToHex } from 'viem';
import { fill, press } from './algorand-wallets.mjs';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { startFakeNode } from './fake-node.mjs';

const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const folder = path.resolve(import.meta.dirname, '../../../docs/page');

const amounts = [2.5, 40, 13, 7.5, 250, 1200, 3, 0.5, 18, 64];
const history = [1, 3, 4, 4, 7, 9, 9, 9, 12, 15].map((minutes, i) => {
  const from = i % 2;
  const recipient = i < 5 ? undefined : keccak256(numberToHex(i)).slice(0, 42);
  return [from, 1 - from, 0, amounts[i], 60_000 * minutes + i, recipient];
});
const browser = await startBrowser();
const node = await startFakeNode({ history: history.reverse() });
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'mallard-pictures-'));
try {
  const { connect, fromKey } = await importClient();
  const page = await openPage(browser, node.url, fromKey(KEY)((await connect(node.url)).deployment.chains));
  const save = (name) => page.screenshot({ path: path.join(folder, `${name}.png`), fullPage: true });
  const saveView = async (name, hash, text) => {
    await page.goto(`${node.url}/#/${hash}`);
    await page.getByText(text).waitFor();
    await save(name);
  };
  const saveForm = async (name) => {
    await fill(page, { amount: 25 });
    await page.getByRole('list', { name: 'Your transfers' }).waitFor();
    await page.getByText(/^Balance:/).waitFor();
    await page.getByRole('button', { name: /^Send/, disabled: false }).waitFor();
    await save(name);
  };
  await press(page, 'Connect wallet');
  await press(page, 'Test wallet');
  await saveView('explorer', 'explorer', 'measured on 10 of 10');
  await saveForm('transfer');
  await saveView('refund', 'message/31337-31338-4', 'Gas limit');
  await saveView('retry', `message/${node.sendFailing(10_000).id}`, 'The deadline is');
  node.settings.isHalfAway = true;
  await saveView('half', 'network', 'need attention');
  node.settings.isHalfAway = false;
  node.settings.notices = [{ kind: 'replacement', remote: 31338, dueMillis: Date.now() + 30 * 86_400_000, text: '' }];
  await saveForm('governance');

  const routesTest = path.join(import.meta.dirname, 'routes-page.test.mjs');
  const algorandTest = path.join(import.meta.dirname, 'algorand.test.mjs');
  const env = { ...process.env, PICTURES: scratch };
  execFileSync(process.execPath, ['--test', '--test-name-pattern=only after a choice', routesTest], { env });
  fs.copyFileSync(path.join(scratch, 'gas-form-1180.png'), path.join(folder, 'route.png'));
  execFileSync(process.execPath, ['--test', '--test-name-pattern=opt-in', algorandTest], { env });
  fs.copyFileSync(path.join(scratch, 'algorand-fake-1180.png'), path.join(folder, 'algorand.png'));
} finally {
  fs.rmSync(scratch, { recursive: true });
  await Promise.all([browser.close(), node.close()]);
}
