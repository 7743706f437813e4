import { startFakeNode } from './fake-node.mjs';

const UNTRACKED = {
  code: 'route-untracked',
  text: 'This node cannot track that route.',
  remedy: 'Use another node.',
  isFatal: true,
  isAcceptable: true,
};

/** What the browser test needs of a network, by a fake node. */
export async function startFakeWorld() {
  let node = await startFakeNode();
  const { url } = node;
  const north = { from: 31337, to: 31338, token: 'ETH' };
  return {
    url,
    key: '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80', // as every development chain funds it
    ways: [
      { ...north, amount: '2.5' },
      { ...north, token: 'T31337', amount: '25' },
      { from: 31338, to: 31337, token: 'ETH', amount: '1' },
    ],
    refused: { transfer: { ...north, amount: '13' }, refuse: () => undefined, reason: /takes no tokens/ },
    limit: () => ({ ...north, amount: '1200' }),
    stopNode: () => node.close(),
    startNode: async () => (node = await startFakeNode({ port: new URL(url).port })),
    setUntracked: (is) => (node.settings.warnings = is ? [UNTRACKED] : []),
    loseHalf: () => (node.settings.isHalfAway = true),
    bringBack: () => (node.settings.isHalfAway = false),
    announce: (notices) => (node.settings.notices = notices),
    sendFailing: (ageMillis = 10_000) => ({ ...node.sendFailing(ageMillis), repair: () => undefined }),
    refill: () => undefined,
    forge: () => node.forge(),
    close: () => node.close(),
  };
}
