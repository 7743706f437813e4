import { useEffect, useState } from 'preact/hooks';
import { type Deployment, EMPTY, Mallard, MallardError, type Token } from '../../clients/typescript/index.js';
import { sleep } from '../../clients/typescript/message.js';
import { NodeApi } from '../../clients/typescript/node.js';
import { Cell } from './cell.js';

/** Nodes under different paths of one origin share the storage, and must not be sent each other's tokens. */
const TOKEN_KEY = `mallard-token ${location.pathname}`;
const DEPLOYMENT_MILLIS = 15_000;

/** The bridge by way of the node that serves this page. Its deployment is empty until the node has told it. */
export const bridge = new Cell(reader());
/** Why there is no deployment (yet). */
export const deploymentError = new Cell<MallardError | undefined>(undefined);
/** Set while the node does not answer. */
export const isAway = new Cell(false);

function reader(deployment = EMPTY): Mallard {
  return new Mallard(new NodeApi('.', sessionStorage.getItem(TOKEN_KEY) ?? undefined), deployment);
}

/** The node's token, until the tab is closed. */
export function useToken(token: string): void {
  sessionStorage.setItem(TOKEN_KEY, token);
  bridge.value = reader();
  void readDeployment();
}

/** Asks until the node answers, and then from time to time: tokens are registered while the page is open. */
export async function readDeployment(): Promise<void> {
  for (let asked = bridge.value; bridge.value === asked; ) {
    const known = asked.deployment;
    try {
      const next = document.hidden && known !== EMPTY ? known : merge(known, (await asked.load()).deployment);
      if (bridge.value !== asked) return;
      if (JSON.stringify(next) !== JSON.stringify(known)) bridge.value = asked = reader(next);
      if (deploymentError.value) isAway.value = false;
      deploymentError.value = undefined;
    } catch (error) {
      deploymentError.value = toError(error);
      isAway.value = deploymentError.value.kind === 'node-away';
      if (deploymentError.value.status === 401) return;
    }
    await sleep(deploymentError.value ? 2_000 : DEPLOYMENT_MILLIS);
  }
}

/** No token is ever unregistered. The node leaves some out only while a chain is unreachable. */
function merge(known: Deployment, next: Deployment): Deployment {
  const keyOf = ({ home }: Token) => `${home.chain} ${home.address}`;
  // A native token's name may come from its wrapped token on the unreachable chain.
  const chainsOf = ({ chains }: Deployment) => JSON.stringify(chains.map((one) => ({ ...one, nativeToken: null })));
  if (chainsOf(known) !== chainsOf(next)) return next;
  if (known.isComplete === false && next.isComplete) return next;
  const tokens = new Map(known.tokens.map((token) => [keyOf(token), token]));
  const chainCount = (token?: Token) => (token?.at.length ?? 0) + (token?.assets?.length ?? 0);
  for (const token of next.tokens)
    if (chainCount(token) >= chainCount(tokens.get(keyOf(token)))) tokens.set(keyOf(token), token);
  const base = next.isComplete === false && known.isComplete !== false ? known : next;
  return { ...base, tokens: [...tokens.values()] };
}

export function toError(error: unknown): MallardError {
  if (error instanceof MallardError) return error;
  return new MallardError(
    'unexpected',
    `Unexpected error: ${error}`,
    'Reload the page. If your wallet has sent a transaction, look it up before you repeat it.',
  );
}

export interface Answer<T> {
  value?: T;
  error?: MallardError;
}

/** Asks the node at once, and again while the page is looked at. The last answer stays while the node is away. */
export function useAnswer<T>(
  ask: (signal: AbortSignal) => Promise<T>,
  keys: unknown[],
  everyMillis: number,
): Answer<T> {
  const [answer, setAnswer] = useState<Answer<T>>({});
  useEffect(() => {
    const end = new AbortController();
    setAnswer({});
    void (async () => {
      while (!end.signal.aborted) {
        if (!document.hidden) {
          try {
            const value = await ask(end.signal);
            if (end.signal.aborted) return;
            setAnswer({ value });
            isAway.value = false;
          } catch (thrown) {
            if (end.signal.aborted) return;
            const error = toError(thrown);
            if (error.kind === 'node-away') isAway.value = true;
            setAnswer((last) => ({ ...last, error }));
          }
        }
        await sleep(everyMillis, end.signal);
      }
    })();
    return () => end.abort();
  }, keys);
  return answer;
}
