import { zeroAddress } from 'viem';

const tokens = (count) => String(BigInt(count) * 10n ** 18n);

/** Returns a response of /v1/escrow: bonds below the escrow one way, and a staking module the other way. */
export function escrowOf([north, south]) {
  const native = (count) => ({ address: zeroAddress, symbol: 'ETH', decimals: 18, amount: tokens(count) });
  const marked = { address: `0x${'7'.repeat(40)}`, symbol: '<b>USD</b>', decimals: 6, amount: '1234500000' };
  const connections = [
    {
      chain: north.id,
      remote: south.id,
      escrow: [native(150), marked],
      basis: 'bonds',
      slashableStake: tokens(200),
      comparison: { rate: 2, rateSource: 'message_prices', escrowValue: tokens(300), isCovered: false },
    },
    { chain: south.id, remote: north.id, escrow: [native(7)], basis: 'staking_module', slashableStake: '0' },
  ];
  return { connections, isComplete: true };
}
