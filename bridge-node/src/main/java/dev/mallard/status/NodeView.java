package dev.mallard.status;

import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.net.PeerStatus;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.kv.StoreException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the running node shows of itself. Every method answers from published snapshots, but for
 * those of the store.
 */
public interface NodeView {
  /** Everything at a glance. */
  NodeStatus status();

  /** Peers of both sides with the stake they hold. */
  List<Peer> peers();

  /** How long messages of each stream wait. */
  List<StreamWait> waits();

  /** The streams in which a message is overdue. {@link #status} has a notice for each. */
  default List<Overdue> overdue() {
    return List.of();
  }

  /** The state of each RPC URL, in order of preference; empty if the connector keeps none. */
  default List<EndpointStatus> endpoints() {
    return List.of();
  }

  /** Pending governance of each chain that the node can read, its own first. */
  List<GovernanceStatus> governance();

  /** The life of messages; its reads block. */
  MessageIndex messages();

  /** Whether payloads are confidential, so that no bundle is served. */
  default boolean hasPrivatePayloads() {
    return false;
  }

  /** A certified bundle of a stream in either direction, if the store has it. Blocks. */
  default Optional<CertifiedBundle> bundle(StreamId stream, long sequence) throws StoreException {
    return Optional.empty();
  }

  /**
   * For a message that has not reached its last stage: on whom it waits and why, one sentence;
   * empty if it waits on nobody.
   */
  String waitsOn(MessageRecord message);

  /**
   * Everything that a load balancer or an operator should hold against this node now; empty when it
   * is ready.
   */
  default List<NodeStatus.Health> unhealthy() {
    return status().health().stream().filter(h -> !h.ok()).toList();
  }

  /**
   * What is on its way in a stream.
   *
   * @param oldestMillis since when at least its oldest message has waited for its next stage; 0 if
   *     none waits
   * @param quietMillis since the local Inbox accepted something, as far as this node has seen;
   *     empty for a stream that ends elsewhere
   */
  record StreamWait(StreamId stream, long oldestMillis, OptionalLong quietMillis) {}

  /**
   * A peer and its weight.
   *
   * @param name how people name it: {@code 31338/2}
   * @param index its place in its chain's stake table
   * @param share of that chain's stake, 0 to 1, for display
   * @param quorum the stake that a certificate of that chain needs
   */
  record Peer(PeerStatus status, String name, int index, Stake stake, double share, Stake quorum) {
    /** The one at a place of a stake table. */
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
