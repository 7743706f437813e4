import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Mallard, MallardError } from '../../clients/typescript/index.js';
import { needsRejection } from '../../clients/typescript/routes.js';
import { Ask } from './ask.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { FollowUpNotice } from './follow-up-notice.js';
import { type FollowUp, noteFollowUp } from './follow-ups.js';
import { endsOf, nameOf, tokenOf } from './format.js';
import { Notice } from './parts.js';
import type { Shown } from './words.js';

/** How long after a request has ended the node may still need to report its refund. */
const REFUND_MILLIS_MAX = 15_000;

/**
 * Whether a route holds a transfer's tokens, and may allow their release. Without the route's own state, only a time in
 * the status rules that out: the status misses a change of the verifier, and the simulation explains any refusal.
 */
export function isReleasable({ held, transfer }: Shown, now: number): boolean {
  if (held === 'unread') return (transfer?.waits?.untilMillis ?? 0) <= now;
  return typeof held === 'object' && !held.isPaused && !held.awaitsVerifier && (held.untilMillis ?? 0) <= now;
}

/** Whether gas would let an account release the tokens, as far as the page knows before an attempt. */
export function isWorthGas(message: Shown, now: number): boolean {
  const waits = message.transfer?.waits;
  const mayWait = waits?.why === 'pause' || (waits?.why === 'verifier' && !waits.isConfirmed);
  return isReleasable(message, now) && !(message.held === 'unread' && mayWait);
}

interface Props {
  message: Shown;
  rejection: FollowUp;
  /** Whether the account is not known to lack gas on the destination. */
  isFunded: boolean;
  /** Hears the wei that the account lacks on the destination, if an action has failed for that reason. */
  onShortfall: (wei: bigint | undefined) => void;
}

/** Offers the one action that a route's transfer needs in its state. */
export function RouteActions({ now, ...props }: Props & { now: number }): JSX.Element | null {
  const { message } = props;
  const { deployment } = useCell(bridge);
  const isOpen = needsRejection(message);
  if (!isOpen && !isReleasable(message, now)) return null;
  if (!tokenOf(deployment, message)) {
    return deployment.chains.length === 0 ? null : (
      <Notice mood="waits" title="This node does not list the transfer’s route.">
        Use a node that lists it.
      </Notice>
    );
  }
  return isOpen ? <RequestRefund {...props} /> : <Release {...props} />;
}

function Release({ message, isFunded, onShortfall }: Props): JSX.Element {
  const [isRefused, setRefused] = useState(false);
  return (
    <>
      {message.held === 'unread' && (
        <p class="soft help">
          This node cannot tell whether the route allows a release now. That is checked before your wallet asks you to
          confirm.
        </p>
      )}
      <Ask
        isFunded={isFunded}
        label={message.transfer?.claim ? 'Release refund' : 'Release tokens'}
        done="Released"
        act={(mallard) => mallard.release(message)}
        onError={({ kind, shortfall }) => {
          setRefused(isRefused || kind === 'payout-refused');
          onShortfall(shortfall);
        }}
      />
      {isRefused && (
        <>
          <p class="soft">
            Cancelling is irreversible. If the token accepts the payout after all, the recipient is paid instead. Only
            the recipient can cancel at once. For any other account, the button starts or shows a wait of seven days.
          </p>
          <Ask
            isAside
            isFunded={isFunded}
            label="Cancel the payout"
            done="Ended"
            act={(mallard) => mallard.releaseOrCancel(message)}
            onError={({ shortfall }) => onShortfall(shortfall)}
          />
        </>
      )}
    </>
  );
}

function RequestRefund({ message, rejection, isFunded, onShortfall }: Props): JSX.Element {
  const { deployment } = useCell(bridge);
  const [isRejected, setRejected] = useState(false);
  const isStale = useIsStale(rejection);
  const again = isRejected || !!rejection.id;
  const request = async (mallard: Mallard) =>
    noteFollowUp('rejection', message, await mallard.requestRefund(message, { again }));
  const onError = ({ contractError, shortfall }: MallardError) => {
    setRejected(isRejected || contractError === 'AlreadyRejected');
    onShortfall(shortfall);
  };
  return (
    <div class="help">
      <FollowUpNotice name="Refund request" followUp={rejection} />
      {(!rejection.isAlive || isStale) && (
        <>
          <p class="soft">
            The request is a transaction on {nameOf(deployment, endsOf(message)[1])}, which costs gas and a bridge fee.
            Any externally owned account (EOA) can send it, but no smart account. The tokens go to the refund address.
          </p>
          <Ask
            key={rejection.id}
            isAside={again}
            isFunded={isFunded}
            label={again ? 'Request again' : 'Request a refund'}
            done="Requested"
            act={request}
            onError={onError}
          />
        </>
      )}
    </div>
  );
}

/** Whether a request has ended without a refund following, as when the issuer has cancelled that refund. */
function useIsStale({ id, message }: FollowUp): boolean {
  const [staleId, setStaleId] = useState<string>();
  const hasEnded = !!message && (message.isFinal || !!message.unknown);
  useEffect(() => {
    if (!hasEnded) return;
    const timer = setTimeout(() => setStaleId(id), REFUND_MILLIS_MAX);
    return () => clearTimeout(timer);
  }, [id, hasEnded]);
  return !!id && staleId === id;
}
