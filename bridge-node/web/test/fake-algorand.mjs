// Makes a tab see the fake node's first chain as an Algorand network, with one message in each direction.
import { numberToHex, zeroAddress } from 'viem';

export const ACCOUNT = `${'A'.repeat(52)}Y5HFKQ`;
export const TRANSACTION = `${'VOV2XK5L'.repeat(6)}VOVQ`;

const HASH = `0x${'ab'.repeat(32)}`;
const CONTRACT = `0x${'c1'.repeat(20)}`;

function messageOf(stream, fields) {
  const stages = ['sent', 'finalized', 'crossed', 'executed'].map((stage) => ({ stage, millis: Date.now() }));
  const common = { index: 1, state: 'executed', status: 'delivered', outcome: 'executed', isFinal: true, sourceTransaction: HASH, deliveryTransaction: HASH };
  return { id: `${stream}-1`, stream, stages, sender: CONTRACT, recipient: CONTRACT, ...common, ...fields };
}

/** @param changes fields that replace those of the message to Algorand */
export async function showAlgorand(page, url, changes = {}) {
  const read = (path) => fetch(`${url}/v1/${path}`).then((response) => response.json());
  const [deployment, status] = await Promise.all([read('deployment'), read('status')]);
  const nativeToken = { symbol: 'ALGO', name: 'Algo', decimals: 6 };
  Object.assign(deployment.chains[0], { name: 'Algorand', family: 'algorand', bridge: zeroAddress, nativeToken });
  status.chain.submitter.display = { account: ACCOUNT, balance: '12.5 ALGO' };
  const outgoing = messageOf('31337-31338', { sourceFamily: 'algorand', display: { sourceTransaction: TRANSACTION } });
  const incoming = messageOf('31338-31337', {
    destinationFamily: 'algorand',
    recipient: numberToHex(1004, { size: 20 }),
    display: { recipient: '1004', deliveryTransaction: TRANSACTION },
    ...changes,
  });
  const costs = { source: { gasUsed: 0, messages: 1 }, delivery: { gasUsed: 187_530, messages: 1 } };
  const details = { payload: '0x6869', gasLimit: 50_000, fee: '130040', display: { sender: ACCOUNT }, ...costs };
  const found = { [ACCOUNT]: [outgoing], [TRANSACTION]: [outgoing], 1004: [incoming], '': [incoming, outgoing] };
  await page.route('**/v1/**', (route) => {
    const { pathname, searchParams: query } = new URL(route.request().url());
    const shown = pathname.includes(incoming.id) ? incoming : outgoing;
    if (pathname.endsWith('/events')) return route.fulfill({ body: `data: ${JSON.stringify(shown)}\n\n` });
    const messages = found[query.get('tx') ?? query.get('account') ?? ''] ?? [];
    const json = {
      '/v1/deployment': { ...deployment, tokens: [] },
      '/v1/status': status,
      '/v1/messages': { messages },
      '/v1/messages/search': { messages },
      [`/v1/messages/${shown.id}`]: shown,
      [`/v1/messages/${shown.id}/details`]: details,
    }[pathname];
    return json ? route.fulfill({ json }) : route.continue();
  });
  await page.reload();
}
