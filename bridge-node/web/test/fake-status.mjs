// What a fake node tells its operators of itself and of the others.
import { keccak256, numberToHex } from 'viem';

export const address = (digits) => `0x${digits.toString(16).padStart(40, 'c0ffee')}`;

export function peersOf(chains, isHalfAway) {
  const sides = chains.map(({ id }, i) => {
    const away = isHalfAway && i ? 2 : 0;
    return {
      rsm: id,
      isLocal: !i,
      peers: i ? 4 : 3,
      connected: (i ? 4 : 3) - away,
      stake: '100',
      connectedStake: `${100 - 25 * away}`,
      connectedShare: 1 - away / 4,
      isEnough: away < 2,
    };
  });
  const all = chains.flatMap(({ id }, i) =>
    [0, 1, 2, 3]
      .filter((index) => i || index)
      .map((index) => {
        const connected = !(isHalfAway && i && index > 1);
        const lastSeenMillis = Date.now() - (connected ? 200 : 95_000);
        return {
          id: `${id}/${index}`,
          rsm: id,
          index,
          endpoint: `127.0.0.1:${7000 + index}`,
          connected,
          lastSeenAt: new Date(lastSeenMillis).toISOString(),
          lastSeenMillis,
          stake: '25',
          share: 0.25,
          queuedBytes: 0,
          dropped: 0,
          faults: {},
          faultsTotal: 0,
          lastError: connected ? '' : 'connection refused',
        };
      }),
  );
  return { sides, peers: all };
}

export function statusOf(chains, isHalfAway, began) {
  const [north] = chains;
  const head = (number, ageSeconds) => ({
    number,
    hash: keccak256(numberToHex(number)),
    at: new Date(Date.now() - 1000 * ageSeconds).toISOString(),
    ageSeconds,
  });
  const block = north.block + Math.floor((Date.now() - began) / 1000);
  const waiting = isHalfAway ? 3 : 0;
  const health = ['chain', 'peers', 'store', 'submitter', 'streams'].map((component) => ({
    component,
    ok: true,
    detail: `${component} works`,
    remedy: '',
  }));
  if (waiting)
    health[4] = {
      component: 'streams',
      ok: false,
      detail: '31337-31338 has waited for acknowledgements for 95 s.',
      remedy: 'Contact the operators of the offline validators.',
    };
  return {
    node: {
      id: `${north.id}/0`,
      rsm: north.id,
      index: 0,
      key: address(0x900),
      stake: '25',
      totalStake: '100',
      epoch: 1,
    },
    version: '0.3.0',
    startedAt: new Date(began).toISOString(),
    startedMillis: began,
    uptimeSeconds: Math.floor((Date.now() - began) / 1000),
    ready: !waiting,
    chain: {
      id: north.id,
      latest: head(block, 1),
      finalized: head(block - 1, 2),
      submitter: { account: address(0x901), balanceWei: '9998100000000000000', deliveryWei: '3100000000000000' },
      suspectReads: 0,
      endpoints: [{ url: 'http://127.0.0.1:8545/', active: true, failures: 0, lastError: '' }],
    },
    coverage: {
      state: 'independent',
      source: 'bonds',
      isBelowTwoThirds: false,
      summary: "the validators post separate bonds, so the set is independent of the chain's consensus",
    },
    streams: chains.map(({ id }, i) => ({
      id: `${id}-${chains[1 - i].id}`,
      source: id,
      destination: chains[1 - i].id,
      side: i ? 'destination' : 'source',
      frontier: 40,
      lagBundles: i ? 0 : waiting,
      inFlight: 0,
      waitsOn:
        waiting && !i
          ? 'Acknowledgements of at least a third of the stake of Southchain; 2 of its 4 validators are offline.'
          : '',
      halted: '',
      ...(i
        ? {
            destinationSide: {
              announced: 40,
              held: 40,
              executed: 40,
              executedFinal: 40,
              executedEntries: 1_204,
              crossed: 10,
              submitted: 10,
              submittedFailed: 0,
            },
          }
        : {
            sourceSide: {
              readBlock: block - 1,
              entries: 2_377,
              built: 43,
              certified: 43,
              quacked: 40,
              intakeOpen: true,
              crossings: 11,
              resends: 0,
            },
          }),
    })),
    health,
  };
}
