// Steps that the browser tests share.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export async function connectWallet(page) {
  await page.locator('header').getByRole('button', { name: 'Connect wallet' }).click();
  await page.getByRole('button', { name: 'Test wallet' }).click();
  await page.getByRole('button', { name: /^Wallet 0x/ }).waitFor();
}

/** Returns the text beside a term in a list of facts. */
export function fact(page, term) {
  return page.locator(`.facts dt:text-is("${term}") + dd`).textContent({ timeout: 60_000 });
}

/** Waits for the headline of a message's page. */
export function awaitState(page, headline) {
  return page.locator('.state').getByText(headline, { exact: true }).waitFor();
}

/** Checks accessibility and overflow at two widths, and saves screenshots if PICTURES names a folder. */
export async function checkLayout(page, name) {
  await page.evaluate(fs.readFileSync(new URL('../../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8'));
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  assert.deepEqual(
    violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`),
    [],
  );
  for (const width of [360, 1180]) {
    await page.setViewportSize({ width, height: 860 });
    const folder = process.env.PICTURES;
    if (folder) await page.screenshot({ path: path.join(folder, `${name}-${width}.png`), fullPage: true });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} at ${width}`);
  }
}
