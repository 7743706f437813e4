package dev.mallard.operations.family;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.operations.family.model.audit.TokenAccounts.Supply;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.operations.family.model.stream.StreamEnds.Certified;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A {@link Deployment}'s side of one connection, pinned to one block. A chain's node keeps a
 * block's state only briefly, so read the state before a long search. Not thread-safe.
 */
public interface Snapshot {
  /** The state that a snapshot covers. */
  enum Scope {
    /** Only the streams, their entries and their certificates, which are quick to pin. */
    STREAMS,
    /**
     * Also the summary and the tokens. A chain that can query the logs of a range of blocks scans
     * its logs for them. The scan may take longer than a node keeps a block's state, so call {@link
     * Snapshot#advance} before reading.
     */
    TOKENS
  }

  /**
   * Returns the deployment as this snapshot sees it, which needs no closing. Its reads of contract
   * state see the pinned block if the chain's node can serve all of them there, and otherwise the
   * newest one. The time and the history are never pinned.
   */
  Deployment deployment();

  StreamEnds streams();

  /** Returns the pinned block's number. */
  long block();

  /** Returns the pinned block's timestamp. */
  Instant time() throws IOException;

  /**
   * Reads the number and end position of the last bundle that the Inbox has accepted. It sends a
   * new request, so a caller can use it to confirm the values of {@link #streams}.
   */
  BundleEnd readAccepted() throws IOException;

  InboxTrust trust() throws IOException;

  /**
   * Returns a new snapshot at the newest block, which covers the tokens too ({@link Scope#TOKENS}).
   * Afterwards, this older snapshot may only be used to call this method again.
   */
  Snapshot advance() throws IOException;

  /**
   * Returns false if a reorg has replaced this snapshot's block, or the block of an earlier
   * snapshot from which {@link #advance} has derived it.
   */
  boolean isCanonical() throws IOException;

  /** Returns the validators, roles and governance, which may be those of a later block. */
  AuditReport.Chain summary() throws IOException;

  /**
   * Passes sent entries to a reader, newest first, at least until it returns true. Entries of an
   * earlier call may be repeated or left out.
   *
   * @return a text that says what is needed to read older entries, if the readable entries ended
   *     before the reader returned true
   */
  Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException;

  /** Finds the certificate that the Inbox accepted for its newest entry. */
  Lookup<Certified> lastCertificate() throws IOException;

  /**
   * Checks whether a reorg has replaced the block of this chain that held the destination's last
   * accepted entry. The caller must have checked that the destination's entries are genuine.
   */
  Lookup<StreamFault> findReorg(Snapshot destination) throws IOException;

  /**
   * Reads the TokenBridge's registered tokens and unsettled amounts for the remote chain. This may
   * search past blocks.
   */
  TokenAccounts accounts() throws IOException;

  /** Reads the balances of one of this chain's tokens, which need not be registered. */
  Escrow escrow(BridgeAddress token) throws IOException;

  /** Reads the wrapped form of a remote token, if it has one. */
  Optional<Supply> supply(BridgeAddress origin) throws IOException;

  /**
   * Returns whether the TokenBridge would still pay the refund with this id. It is meaningful only
   * if {@link TokenAccounts#checksRefunds} is true.
   */
  boolean isRefundable(Hash32 refund) throws IOException;

  /** Returns whether the Inbox has stored an incoming receipt for a retry. */
  boolean isKept(OutboxEntry answer) throws IOException;

  /**
   * Returns whether an incoming entry was undone when the Inbox was rewound after a forgery. Call
   * it only if there was a rewind.
   */
  boolean isVoid(Hash32 entry) throws IOException;

  /**
   * Scans a route's logs up to this block. That may take longer than a node keeps a block's state:
   * {@link #advance} before reading the route.
   */
  default void scanRoute(BridgeAddress address, RouteBounds bounds) throws IOException {}

  /**
   * Returns a token route's state with its waiting payouts added. They are read separately from the
   * rest, because any sender can raise their number, and so make this read slow.
   */
  default RouteAccounts withWaitingPayouts(RouteAccounts route) throws IOException {
    return route;
  }

  /**
   * Reads a token route without its waiting payouts. Returns empty unless the contract has the code
   * of a Mallard release.
   */
  default Optional<RouteAccounts> route(BridgeAddress address, RouteBounds bounds)
      throws IOException {
    return Optional.empty();
  }
}
