// The fake node's quotes. Its own warnings have no `isAcceptable`, as in release 0.5.0; a test can add others.
import { zeroAddress } from 'viem';

export function quoteOf(query, { chains, tokens, settings, balanceOf }) {
  const [from, to] = ['from', 'to'].map((key) => chains.find(({ id }) => id === Number(query.get(key))));
  const token = query.get('token');
  const amount = BigInt(query.get('amount') ?? 0);
  const known = tokens.find(({ at }) =>
    at.some((one) => one.chain === from.id && one.address.toLowerCase() === token?.toLowerCase()),
  );
  const fee = 21_000_000_000_000n;
  const account = query.get('account');
  const balance = account ? balanceOf(from, token, account) : undefined;
  const warnings = [...(settings.warnings ?? [])];
  const warn = (code, text, remedy, isFatal) => warnings.push({ code, text, remedy, isFatal });
  if (balance !== undefined && balance < amount)
    warn('balance', 'That is more than you have.', 'Send less, or choose another account.', true);
  if (amount >= 1000n * 10n ** 18n)
    warn(
      'limit',
      `${to.name} has a rate limit on this token. The transfer would wait for about 10 seconds there.`,
      'Send less, or take the time.',
      false,
    );
  const recipient = query.get('recipient') ?? account;
  if (chains.some(({ registry }) => registry === recipient))
    warn(
      'recipient-is-a-contract',
      `${recipient} is a contract, and is not notified when tokens arrive.`,
      'Make sure that it can transfer them.',
      false,
    );
  if (settings.isHalfAway)
    warn(
      'node-unwell',
      'Half of the validators of Southchain are away. The transfer would wait until they are back.',
      'Nothing gets lost. If you are in a hurry, try later.',
      false,
    );
  if (settings.isUntracked) warn('route-untracked', 'This node cannot track that route.', 'Use another node.', false);
  if (settings.isOverdue)
    warn('overdue', 'A message is overdue after 75 seconds: it waits for chain 31338.', 'Yours would wait.', false);
  return {
    fee: `${fee}`,
    value: `${fee + (token === zeroAddress ? amount : 0n)}`,
    ...(!settings.isOverdue && { seconds: 3 }),
    ...(warnings.some(({ code }) => code === 'limit') && { limitSeconds: 10 }),
    arrives: known && { chain: to.id, token: known.at.find(({ chain }) => chain === to.id).address },
    ...(account && { balance: `${balance}`, balanceThere: `${balanceOf(to, known?.home.address, recipient)}` }),
    ...(account &&
      known?.home.chain === from.id &&
      token !== zeroAddress && { allowance: `${from.allowed[account] ?? 0n}` }),
    warnings,
  };
}
