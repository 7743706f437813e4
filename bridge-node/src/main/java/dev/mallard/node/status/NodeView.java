package dev.mallard.node.status;

import dev.mallard.chain.EndpointStatus;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A read-only view of the running node. Its methods return snapshots of in-memory state, except
 * those that read the store.
 */
public interface NodeView {
  /** Returns a snapshot of the node's overall status. */
  NodeStatus status();

  /** Returns the local and remote peers with their stakes. */
  List<Peer> peers();

  /** Returns how long each stream's messages have been waiting. */
  List<StreamWait> waits();

  /**
   * Returns the streams in which a message is overdue. {@link #status} has a warning for each among
   * its health checks.
   */
  default List<Overdue> overdue() {
    return List.of();
  }

  /**
   * Returns the state of each RPC URL, in order of preference; empty if the connector tracks none.
   */
  default List<EndpointStatus> endpoints() {
    return List.of();
  }

  /**
   * Returns the governance state, such as pending proposals, of each chain that the node polls, the
   * local chain first.
   */
  List<GovernanceStatus> governance();

  /**
   * Returns the share of the local chain's stake that runs a bridge node, as far as it is known.
   */
  default CoverageStatus coverage() {
    return CoverageStatus.UNREAD;
  }

  /**
   * Returns the properties of the node's chains that affect how they are shown, such as their
   * address notation and currency.
   */
  default BridgeTraits traits() {
    return BridgeTraits.DEFAULT;
  }

  /** Returns the index of each message's progress. Its reads block. */
  MessageIndex messages();

  /** Returns how much of the chain's history {@link #messages} holds. */
  default IndexStatus indexStatus() {
    return IndexStatus.UNTRACKED;
  }

  /**
   * Returns the streams whose token transfers the index may misreport, because it learned a
   * TokenBridge's address late. Call it before {@link #indexStatus}.
   */
  default TokenBridgeGaps tokenBridgeGaps() {
    return TokenBridgeGaps.NONE;
  }

  /** Checks the outcome that the index has for a message. It may wait briefly for the chains. */
  default OutcomeCheck checkOutcome(MessageRecord message) {
    return OutcomeCheck.NONE;
  }

  /** Returns whether payloads are confidential, in which case the API must not serve bundles. */
  default boolean hasPrivatePayloads() {
    return false;
  }

  /** Returns a certified bundle of an outgoing or incoming stream, if the store has it. Blocks. */
  default Optional<CertifiedBundle> bundle(StreamId stream, long sequence) throws StoreException {
    return Optional.empty();
  }

  /** Returns whether this node belongs to a stream's source chain. */
  default boolean isSource(StreamId stream) {
    return stream.source().equals(status().identity().rsm());
  }

  /** Returns whether a stream joins this node's chain with a remote chain that it serves. */
  default boolean serves(StreamId stream) {
    IndexStatus index = indexStatus();
    return (isSource(stream) || isSource(stream.reverse()))
        && (index.streams().isEmpty()
            || index.of(stream).or(() -> index.of(stream.reverse())).isPresent());
  }

  /** Returns what this node's side of a stream is waiting for. */
  Wait waitsOn(StreamId stream);

  /** Returns the result of this node's recent requests to its peers about a message. */
  default PeerReports peerReports(MessageRecord message) {
    return PeerReports.NONE;
  }

  /**
   * The result of the requests about a message.
   *
   * @param isRemoteSilent whether the other chain's nodes were asked repeatedly without a result
   * @param isConfirmedLocally whether other nodes of this chain have confirmed the stored facts, so
   *     that this node's gaps hide nothing about the message
   * @param isRemoteAwaited whether the other chain's nodes have yet to respond about a message that
   *     predates this node's start, or whose stored status may be outdated
   */
  record PeerReports(boolean isRemoteSilent, boolean isConfirmedLocally, boolean isRemoteAwaited) {
    public static final PeerReports NONE = new PeerReports(false, false, false);

    /** The state of a node that cannot ask its peers yet. */
    public static final PeerReports AWAITED = new PeerReports(false, false, true);
  }

  /**
   * Returns the failing health checks, for load balancers and operators; empty when the node is
   * ready.
   */
  default List<NodeStatus.Health> unhealthy() {
    return status().health().stream().filter(h -> !h.ok()).toList();
  }

  /**
   * The waiting times of one stream.
   *
   * @param oldestMillis a lower bound on how long the oldest message has waited: for its quack or
   *     receipt in an outgoing stream, or for its execution in an incoming one; 0 if none is
   *     waiting
   * @param quietMillis the time since the local Inbox accepted an entry; empty for an outgoing
   *     stream, or if the node knows of none
   */
  record StreamWait(StreamId stream, long oldestMillis, OptionalLong quietMillis) {}

  /**
   * A peer with its stake.
   *
   * @param name the peer's display name, such as {@code 31338/2}
   * @param index the peer's index in its chain's validator set
   * @param share the peer's share of that chain's stake, from 0 to 1, for display
   * @param quorum the stake that a certificate of that chain needs
   */
  record Peer(PeerStatus status, String name, int index, Stake stake, double share, Stake quorum) {
    /** Returns the peer with the given index in a validator set. */
    public static Peer of(PeerStatus status, StakeTable table, int index) {
      Stake stake = table.stakeOf(index);
      double share =
          new BigDecimal(stake.units())
              .divide(new BigDecimal(table.total().units()), MathContext.DECIMAL32)
              .doubleValue();
      return new Peer(
          status, table.nameOf(index), index, stake, share, new Quorum(table).certificate());
    }
  }
}
