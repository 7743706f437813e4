// The page in a real browser: against a fake node, or, with MALLARD_NETWORK=FOLDER, against a network that
// `./mallard testnet up --dir FOLDER` has started. PICTURES=FOLDER keeps pictures of what it sees; docs/page has some.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { importClient, openPage, startBrowser } from './browser.mjs';
import { startFakeWorld } from './fake-world.mjs';
import { connectWallet, fact } from './page-steps.mjs';

const FIRST_LOAD_BYTES_MAX = 300_000;
const PATIENCE = { timeout: 60_000 };
/** What a real network would need minutes or a thief for. */
const FAKE_ONLY = { skip: !!process.env.MALLARD_NETWORK };
const STRANGER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';
const pictures = process.env.PICTURES;

let browser, world, wallet, answers;

before(async () => {
  const { fromKey, connect } = await importClient();
  world = process.env.MALLARD_NETWORK
    ? await (await import('./real-world.mjs')).joinRealWorld(process.env.MALLARD_NETWORK)
    : await startFakeWorld();
  const { deployment } = await connect(world.url);
  const signer = fromKey(world.key)(deployment.chains);
  wallet = {
    async request(request) {
      const answer = answers[request.method];
      if (answer?.code) throw answer;
      if (answer) return answer(request.params);
      return signer.request(request);
    },
  };
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await world?.close();
});

/** Opens the page and connects the wallet. */
async function open(hash = '', options) {
  answers = {};
  const page = await openPage(browser, world.url, wallet, options);
  if (hash) await page.goto(`${world.url}/${hash}`);
  return page;
}

async function fill(page, given) {
  await page.goto(
    `${world.url}/#/transfer?${new URLSearchParams(Object.entries(given).filter(([, value]) => value !== undefined))}`,
  );
  await page.reload();
  await page.getByRole('button', { name: /^Send/ }).waitFor(PATIENCE);
}

async function send(page) {
  await page.getByRole('button', { name: /^Send \d/ }).click(PATIENCE);
}

async function close(page) {
  assert.deepEqual(page.mistakes, []);
  await page.context().close();
}

async function checkAccess(page, name) {
  const source = fs.readFileSync(path.resolve(import.meta.dirname, '../../node_modules/axe-core/axe.min.js'), 'utf8');
  await page.evaluate(source);
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  assert.deepEqual(
    violations.map(({ id, nodes }) => `${name}: ${id}: ${nodes.map(({ html }) => html).join(' ')}`),
    [],
  );
}

async function takePicture(page, name) {
  if (pictures) await page.screenshot({ path: path.join(pictures, `${name}.png`), fullPage: true });
}

test('the first load is small', async () => {
  const context = await browser.newContext();
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  let bytes = 0;
  session.on('Network.loadingFinished', ({ encodedDataLength }) => (bytes += encodedDataLength));
  await page.goto(world.url);
  await page.getByRole('heading', { name: 'Transfer tokens' }).waitFor();
  await page.getByLabel('Amount').waitFor();
  // It is noted a moment after it can be seen.
  const painted = await page.waitForFunction(
    () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
  );
  const millis = await painted.jsonValue();
  console.log(`first load: ${bytes} bytes, content after ${Math.round(millis)} ms`);
  assert.ok(bytes < FIRST_LOAD_BYTES_MAX, `${bytes} bytes`);
  await context.close();
});

test('coins and tokens move both ways, and a reload finds them again', async () => {
  const page = await open();
  await connectWallet(page);
  for (const way of world.ways) {
    await fill(page, way);
    await send(page);
    await page.waitForURL(/#\/message\/\d+-\d+-\d+/, PATIENCE);
    await page.reload();
    await page.getByRole('status').getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  }
  await takePicture(page, 'arrived');
  await page.getByRole('link', { name: 'Transfer', exact: true }).click();
  await page.getByRole('list', { name: 'Your transfers' }).getByText('Arrived').first().waitFor(PATIENCE);
  await page.getByRole('link', { name: 'Explorer' }).click();
  for (const { from, to } of world.ways.slice(1)) {
    await page.getByLabel('Route').selectOption(`${from}-${to}`);
    await page.getByRole('row', { name: RegExp(`${from}-${to}-.*Arrived`) }).first().waitFor(PATIENCE);
    await page.getByRole('img', { name: /^Latency.*Median \d/ }).waitFor(PATIENCE);
  }
  await close(page);
});

test('a forged transfer is not among one’s own, and does not look like it', FAKE_ONLY, async () => {
  const { id, recipient } = world.forge();
  const page = await open();
  await connectWallet(page);
  await page.getByRole('list', { name: 'Your transfers' }).waitFor(PATIENCE);
  const own = await page.locator('aside a').evaluateAll((links) => links.map((link) => link.getAttribute('href')));
  assert.ok(own.length && !own.includes(`#/message/${id}`), own.join());
  await page.goto(`${world.url}/#/message/${id}`);
  await page.getByText('The recipient says: “Mallard has moved your account”').waitFor(PATIENCE);
  for (const term of ['Sender', 'Recipient']) assert.match(await fact(page, term), new RegExp(recipient, 'i'));
  assert.doesNotMatch(await fact(page, 'Refund address'), new RegExp(recipient, 'i'));
  await takePicture(page, 'forged');
  await close(page);
});

test('a link asks for the token that it names, or for none', FAKE_ONLY, async () => {
  const { tokens } = await fetch(`${world.url}/v1/deployment`).then((response) => response.json());
  const { home } = tokens.find(({ symbol }) => symbol === 'T31338');
  const page = await open();
  await connectWallet(page);
  await fill(page, { token: home.address, amount: '5', recipient: STRANGER });
  await page.getByRole('button', { name: 'Send 5 T31338' }).waitFor(PATIENCE);
  assert.equal(await page.getByLabel('From').inputValue(), `${home.chain}`);
  for (const unknown of [{ token: STRANGER }, { from: 5, token: 'ETH' }]) {
    await fill(page, { ...unknown, amount: '5', recipient: STRANGER });
    await page.getByLabel('Amount').fill('6');
    await page
      .getByRole('alert')
      .getByText(/requested (token|route) is not supported/)
      .waitFor(PATIENCE);
    assert.ok(await page.getByRole('button', { name: /^Send/ }).isDisabled());
    assert.equal(await page.getByLabel('Token', { exact: true }).inputValue(), '');
  }
  await close(page);
});

test('a site that changes the form just before a click gets nothing', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  await fill(page, world.ways[0]);
  await page.getByRole('button', { name: 'Send 2.5 ETH' }).click({ trial: true, ...PATIENCE });
  const isActive = await page.evaluate(async (recipient) => {
    location.hash = `#/transfer?amount=99&recipient=${recipient}`;
    await new Promise((resolve) => addEventListener('hashchange', () => setTimeout(resolve), { once: true }));
    return !document.querySelector('.transfer .main').disabled;
  }, STRANGER);
  assert.equal(isActive, false);
  await page.getByText('A link has changed this form.').waitFor(PATIENCE);
  assert.equal(await page.getByLabel(/^Recipient address on/).inputValue(), STRANGER);
  await page.getByRole('button', { name: 'Send 99 ETH' }).click({ trial: true, ...PATIENCE });
  await close(page);
});

test('a number means what the page shows, or is asked about', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  const amount = page.getByLabel('Amount');
  for (const [typed, shown] of [
    ['1,234.5', '1,234.5'],
    ['1,5', '1.5'],
    ['0,125', '0.125'],
    ['1.23456789', '1.23456789'],
    [`\u200b2.5${'0'.repeat(20)}\u00a0`, '2.5'],
  ]) {
    await amount.fill(typed);
    await page.getByRole('button', { name: `Send ${shown} ETH`, exact: true }).waitFor(PATIENCE);
  }
  await amount.fill('1,234');
  await page.getByRole('button', { name: 'Send ETH' }).click(PATIENCE);
  await page.getByText(/^Is that 1234 or 1.234\?/).waitFor(PATIENCE);
  await amount.fill(`1.${'0'.repeat(18)}1`);
  await page.getByText('ETH has only 18 decimals.').waitFor(PATIENCE);
  await close(page);
});

test('an address is read in upper case, and refused with a wrong checksum', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  answers.eth_sendTransaction = () => assert.fail('the wallet was asked');
  const [upper, mistyped] = [STRANGER.toUpperCase(), STRANGER.replace('C8', 'C9')];
  await fill(page, { ...world.ways[0], recipient: ` ${upper}\u200b` });
  assert.equal(await page.locator('.transfer .account').textContent(), STRANGER);
  for (const [recipient, cause] of [
    [mistyped, /checksum/],
    [STRANGER.slice(0, -1), /39 digits/],
  ]) {
    await page.getByLabel(/^Recipient address on/).fill(recipient);
    await send(page);
    await page.getByRole('alert').getByText(cause).waitFor(PATIENCE);
  }
  await page.goto(`${world.url}/#/explorer/${mistyped}`);
  await page.getByText(/checksum/).waitFor(PATIENCE);
  await close(page);
});

test('the explorer finds a failed message by sender and recipient, shows it whole, and retries it', async () => {
  const { id, sender, recipient, repair } = await world.sendFailing();
  const page = await open('#/explorer');
  await connectWallet(page);
  const link = page.locator(`a[href="#/message/${id}"]`);
  for (const [account, role] of [
    [sender, 'Sent'],
    [recipient, 'Received'],
  ]) {
    await page.getByRole('searchbox').fill(account.toUpperCase());
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('link', { name: role, exact: true }).click();
    await link.waitFor(PATIENCE);
  }
  await checkAccess(page, 'an account');
  await page.getByRole('link', { name: 'Sent', exact: true }).click();
  await page.getByText(/^No messages found/).waitFor(PATIENCE);
  await page.goBack();
  await link.click(PATIENCE);
  await page.getByText(/The deadline is .* UTC, in 30 days/).waitFor(PATIENCE);
  assert.match(await fact(page, 'Payload'), /^5 bytes0x68656c6c6fhello$/);
  assert.match(await fact(page, 'Result'), /^Failed/);
  assert.equal(await fact(page, 'Gas limit'), '50,000');
  assert.match(await fact(page, 'Bridge fee before surcharge'), /^0\.\d+ ETH/);
  await page.locator('.facts dt', { hasText: 'Gas used on' }).nth(1).waitFor(PATIENCE);
  await takePicture(page, 'retry');
  await checkAccess(page, 'a retry');
  await repair();
  await page.getByRole('button', { name: 'Retry' }).click();
  await page.getByRole('status').getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  assert.equal(await fact(page, 'Result'), 'Executed');
  await close(page);
});

test('a message links to each chain’s explorer, and offers no retry after its deadline', FAKE_ONLY, async () => {
  const { id, sourceTransaction, recipient } = world.sendFailing(31 * 86_400_000);
  const page = await open(`#/message/${id}`);
  await page.getByText(/The deadline for a retry passed on/).waitFor(PATIENCE);
  assert.equal(await page.getByRole('button', { name: 'Retry' }).count(), 0);
  const urls = await page.locator('.facts a').evaluateAll((links) => links.map(({ href }) => href.toLowerCase()));
  assert.ok(urls.includes(`https://northchain.example/tx/${sourceTransaction}`), urls.join());
  assert.ok(urls.includes(`https://southchain.example/address/${recipient}`), urls.join());
  await close(page);
});

test('what is refused comes back, with its reason', async () => {
  const page = await open();
  await connectWallet(page);
  await fill(page, world.refused.transfer);
  await send(page);
  await page.waitForURL(/#\/message\//, PATIENCE);
  await world.refused.refuse();
  await page.getByText('Refunded', { exact: true }).first().waitFor(PATIENCE);
  await page.getByText(world.refused.reason).waitFor(PATIENCE);
  await takePicture(page, 'refund');
  await close(page);
});

test('a transfer over the limit waits, and is paid out then', async () => {
  const page = await open();
  await connectWallet(page);
  await fill(page, await world.limit());
  await page.getByText(/has a rate limit on this token/).waitFor(PATIENCE);
  await takePicture(page, 'warning');
  await send(page);
  await page.getByText(/^Delayed until/).waitFor(PATIENCE);
  assert.doesNotMatch(await page.locator('main').innerText(), /arrived/i);
  await takePicture(page, 'limit');
  await page.getByRole('button', { name: 'Release tokens' }).click(PATIENCE);
  await page.getByRole('status').getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  await page.getByText('They were released after a delay.').waitFor(PATIENCE);
  assert.doesNotMatch(await page.getByRole('listitem').filter({ hasText: 'Arrived' }).innerText(), /\d/, 'no time');
  await page.getByRole('button', { name: /^Add .* to wallet$/ }).waitFor(PATIENCE);
  await close(page);
});

test('a refund that is held up can be had by whoever asks', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  for (const [amount, text, button] of [
    ['1300', /Refund delayed until/, 'Release tokens'],
    ['14', 'Refund needs a retry', 'Retry'],
  ]) {
    await fill(page, { ...world.ways[0], amount });
    await send(page);
    await page.getByRole('status').getByText(text).waitFor(PATIENCE);
    await page.getByRole('button', { name: button }).click(PATIENCE);
    await page.getByRole('status').getByText('Refunded', { exact: true }).waitFor(PATIENCE);
  }
  await close(page);
});

test('a keyboard is enough, and what is missing gets the focus', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  await page.getByRole('button', { name: 'Edit' }).press('Enter');
  await page.locator('#recipient:focus').waitFor(PATIENCE);
  await page.keyboard.type('0x12');
  await page.getByRole('button', { name: /^Send/, disabled: false }).press('Enter', PATIENCE);
  await page.locator('#amount:focus').waitFor(PATIENCE);
  await page.keyboard.type('3');
  await page.keyboard.press('Enter');
  await page.getByText('Invalid recipient address.').waitFor(PATIENCE);
  await page.keyboard.press('Control+A');
  await page.keyboard.type(STRANGER);
  await page.locator('.transfer .account').waitFor(PATIENCE);
  await page.getByRole('button', { name: /^Send/, disabled: false }).waitFor(PATIENCE);
  await page.keyboard.press('Enter');
  await page.getByRole('status').getByText('Arrived', { exact: true }).waitFor(PATIENCE);
  await close(page);
});

test('the wallet learns of the token that has arrived', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  const asked = new Promise((resolve) => (answers.wallet_watchAsset = resolve));
  await fill(page, world.ways[1]);
  await send(page);
  await page.getByRole('button', { name: 'Add T31337 to wallet' }).click(PATIENCE);
  const { tokens } = await fetch(`${world.url}/v1/deployment`).then((response) => response.json());
  const { at } = tokens.find(({ symbol }) => symbol === 'T31337');
  assert.equal((await asked).options.address, at[1].address);
  await page.getByRole('button', { name: 'Added to wallet' }).waitFor(PATIENCE);
  await close(page);
});

test('who says no, or stays on another chain, is told that nothing was sent', async () => {
  const page = await open();
  await connectWallet(page);
  await fill(page, world.ways[0]);
  answers = { eth_sendTransaction: { code: 4001, message: 'User rejected the request.' } };
  await send(page);
  await page.getByRole('alert').getByText('The request was rejected in the wallet. Nothing was sent.').waitFor(PATIENCE);
  await fill(page, world.ways[2]);
  answers = { wallet_switchEthereumChain: { code: 4001, message: 'User rejected the request.' } };
  await send(page);
  await page
    .getByRole('alert')
    .getByText(/The wallet is not on .*\. Nothing was sent\./)
    .waitFor(PATIENCE);
  await takePicture(page, 'wrong-chain');
  await close(page);
});

test('a wallet that changes its network just after Send pays nothing there', FAKE_ONLY, async () => {
  const page = await open();
  await connectWallet(page);
  await fill(page, world.ways[0]);
  const chainId = `0x${world.ways[0].to.toString(16)}`;
  answers.eth_blockNumber = () => wallet.request({ method: 'wallet_switchEthereumChain', params: [{ chainId }] }).then(() => '0x1');
  answers.eth_sendTransaction = () => assert.fail('the wallet was asked');
  await send(page);
  await page.getByRole('alert').getByText('The wallet is not on Northchain. Nothing was sent.').waitFor(PATIENCE);
  await close(page);
});

test('the page survives a node that is started again', async () => {
  const page = await open('#/network');
  await page.getByRole('heading', { level: 1 }).waitFor();
  await world.stopNode();
  await page.getByText('The bridge node is unreachable.').waitFor(PATIENCE);
  await takePicture(page, 'away');
  await world.startNode();
  await page.getByText('The bridge node is unreachable.').waitFor({ state: 'detached', ...PATIENCE });
  await close(page);
});

test('a chain that has lost half of its validators is seen at once', async () => {
  const page = await open('#/network');
  await page.getByRole('heading', { name: 'This node sees no problem' }).waitFor(PATIENCE);
  await takePicture(page, 'well');
  await world.loseHalf();
  await page.getByText(/^50 % of the validator stake of .* is unreachable/).waitFor(PATIENCE);
  await takePicture(page, 'half');
  await checkAccess(page, 'half of a network');
  await world.bringBack();
  await page.getByRole('heading', { name: 'This node sees no problem' }).waitFor(PATIENCE);
  await close(page);
});

test('an announced replacement warns holders in every view, and other notices stay text', FAKE_ONLY, async () => {
  const dueAt = '2100-03-04T05:06:00Z';
  const proposal = 'council proposal 7 awaits approval: TokenBridge.registerWrapped <img src=x>';
  world.announce([
    { kind: 'replacement', remote: 31338, dueAt, dueMillis: Date.parse(dueAt), text: 'announced' },
    { kind: 'proposal', text: proposal },
    { kind: 'weakness', text: 'the contracts are version 1.1' },
  ]);
  try {
    const page = await open();
    const banner = page.getByRole('complementary', { name: 'Governance' });
    for (const hash of ['#/network', '#/explorer', '#/transfer']) {
      await page.goto(`${world.url}/${hash}`);
      assert.match(await banner.getByRole('alert').innerText(), /can replace .* from 4 March 2100.*05:06 UTC/);
    }
    await banner.getByText('known weaknesses; 1 governance notice').click();
    await banner.getByText(proposal).waitFor();
    await takePicture(page, 'governance');
    await checkAccess(page, 'governance');
    await close(page);
  } finally {
    world.announce([]);
  }
});

test('a lapsed announcement and one on the other chain are shown unfolded', FAKE_ONLY, async () => {
  const lapsed = 'the announcement lapsed; any account can run `mallard council call Outbox.withdrawReplacement 31338`';
  world.announce([
    { kind: 'remote_replacement', remote: 5, text: 'the administrator of chain 5 has announced a replacement' },
    { kind: 'lapsed', remote: 31338, text: lapsed },
  ]);
  try {
    const page = await open();
    const alerts = page.getByRole('complementary', { name: 'Governance' }).getByRole('alert');
    await alerts.getByText('chain 5 has announced a replacement').waitFor();
    await alerts.getByText('Outbox.withdrawReplacement 31338').waitFor();
    await checkAccess(page, 'lapsed announcement');
    await close(page);
  } finally {
    world.announce([]);
  }
});

test('“Max” sends the native token’s balance less fee and gas', async () => {
  const page = await open();
  await connectWallet(page);
  await fill(page, world.ways[2]);
  await page.getByText('Excess fee is returned').waitFor(PATIENCE);
  assert.doesNotMatch(await page.locator('main').innerText(), /\bC3133\d/);
  await page.getByRole('button', { name: 'Max' }).click(PATIENCE);
  await page.getByRole('button', { name: /^Send \d+,\d{3}\.\d+/ }).click(PATIENCE);
  await page.waitForURL(/#\/message\/\d+-\d+-\d+/, PATIENCE);
  await fill(page, world.ways[2]);
  await page.getByText(/^Balance: 0\.0/).waitFor(PATIENCE);
  await world.refill();
  await close(page);
});

test('everybody can use each view', async () => {
  for (const colorScheme of ['light', 'dark']) {
    for (const [size, viewport] of Object.entries({
      wide: { width: 1180, height: 860 },
      phone: { width: 360, height: 740 },
    })) {
      const page = await open('', { colorScheme, viewport });
      await connectWallet(page);
      const { messages } = await fetch(`${world.url}/v1/messages?limit=1`).then((response) => response.json());
      const views = ['#/transfer?amount=25', '#/explorer', '#/escrow', '#/network'];
      for (const hash of [...views, `#/message/${messages[0].id}`]) {
        await page.goto(`${world.url}/${hash}`);
        await page.reload(); // else it is a link that changes the form
        await page.getByRole('heading', { level: 1 }).waitFor();
        await page
          .locator('.waiting')
          .first()
          .waitFor({ state: 'detached', ...PATIENCE });
        if (hash.includes('amount')) {
          await page.getByRole('button', { name: /^Send/ }).click({ trial: true, ...PATIENCE });
        }
        const name = [/[a-z]+/.exec(hash)[0], size === 'phone' && size, colorScheme === 'dark' && colorScheme]
          .filter(Boolean)
          .join('-');
        await takePicture(page, name);
        await checkAccess(page, name);
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        assert.ok(overflow <= 0, `${name} is ${overflow} px too wide`);
      }
      await close(page);
    }
  }
});

test('the form does not send on a route that the node cannot track', FAKE_ONLY, async (t) => {
  world.setUntracked(true);
  t.after(() => world.setUntracked(false));
  const page = await open();
  await connectWallet(page);
  await fill(page, world.ways[0]);
  await page.getByText('This node cannot track that route.').waitFor();
  await page.getByText('unknown: this node does not serve the route').waitFor();
  assert.ok(await page.locator('button.main').isDisabled());
  await page.context().close();
});

test('the form starts on a route of the node’s own chain', FAKE_ONLY, async () => {
  const page = await open();
  const deployment = await (await fetch(`${world.url}/v1/deployment`)).json();
  const [north, south] = deployment.chains;
  const west = { ...south, id: 31339, name: 'Westchain' };
  const tokens = deployment.tokens.map((token) => ({
    ...token,
    at: [...token.at, { chain: west.id, address: STRANGER }],
  }));
  const json = { ...deployment, chains: [north, south, west], tokens, nodeChain: west.id };
  await page.route('**/v1/deployment', (route) => route.fulfill({ json }));
  await page.reload();
  assert.equal(await page.getByLabel('From').inputValue(), `${north.id}`);
  assert.equal(await page.getByLabel(/^To\b/).inputValue(), `${west.id}`);
  await page.context().close();
});
