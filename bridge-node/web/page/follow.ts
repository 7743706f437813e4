import { useEffect, useState } from 'preact/hooks';
import type { Hex } from 'viem';
import type { MallardError, Message, Unknown } from '../../clients/typescript/index.js';
import { sleep } from '../../clients/typescript/message.js';
import { bridge, isAway, toError } from './bridge.js';
import { useCell } from './cell.js';

const UNKNOWN_PAUSE_MILLIS = 10_000;

interface Followed {
  message?: Message;
  /** Why the node does not have the message. */
  missing?: Unknown | undefined;
  error?: MallardError;
}

/** Returns a message as it changes. After a reorg it may have another ID. Without an ID, nothing is followed. */
export function useMessage(id: string | undefined, transaction?: Hex): Followed {
  const mallard = useCell(bridge);
  const [known, setKnown] = useState<Followed & { askedId?: string | undefined }>({});
  useEffect(() => {
    const end = new AbortController();
    setKnown({ askedId: id });
    void (async () => {
      const onAway = (error?: MallardError) => (isAway.value = !!error);
      const onMissing = (missing?: Unknown) => setKnown((last) => ({ ...last, missing }));
      let sent;
      // A gap can still close, as when the other chain's nodes return, so an open page keeps asking.
      while (id !== undefined && !end.signal.aborted) {
        try {
          sent ??= mallard.message(id, transaction);
          for await (const message of sent.stages({ signal: end.signal, onAway, onMissing })) {
            setKnown({ askedId: id, message });
            if (message.isFinal) return;
          }
        } catch (thrown) {
          const error = toError(thrown);
          if (!end.signal.aborted && error.kind !== 'status-unknown') return setKnown((last) => ({ ...last, error }));
        }
        await sleep(UNKNOWN_PAUSE_MILLIS, end.signal);
      }
    })();
    return () => end.abort();
  }, [id, transaction, mallard]);
  // The first render with a new ID still has the previous message.
  return known.askedId === id ? known : {};
}
