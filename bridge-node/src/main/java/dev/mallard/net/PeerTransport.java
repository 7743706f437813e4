package dev.mallard.net;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.wire.PeerMessage;
import dev.mallard.wire.WireFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Sends to peers; the way the runtime sees the network. Any thread. */
public interface PeerTransport {
  /** Of a long list, so many are named. */
  int NAMED_MAX = 4;

  /**
   * Queues a message for a peer. Messages to one peer keep their order; several go out in one
   * frame.
   *
   * @return false when it was dropped: the peer is not connected or its queue is full. The protocol
   *     recovers from that
   */
  boolean send(ReplicaId to, PeerMessage message);

  /**
   * How logs and messages name a replica: by its place in the stake table and its endpoint, where
   * there are real connections.
   */
  default String name(ReplicaId replica) {
    return replica.toString();
  }

  /** Several of them, the first few by name. */
  default String names(List<ReplicaId> replicas) {
    String named =
        replicas.stream().limit(NAMED_MAX).map(this::name).collect(Collectors.joining(", "));
    int others = replicas.size() - NAMED_MAX;
    return others > 0 ? named + " and " + others + " more" : named;
  }

  /** These validators are peers from now on. Signs what each is told first, which may take long. */
  default void expect(StakeTable validators) {}

  /** Whether a connection to the peer is up; false for who is no peer yet. */
  boolean isConnected(ReplicaId peer);

  /** Whether it is connected and has not been caught lying lately: a hint ([DLV-5]). */
  default boolean isDependable(ReplicaId peer) {
    return isConnected(peer);
  }

  /**
   * The wire version agreed with a peer ([WIRE-1]). It is the lowest one without a connection and
   * until the peer's offer arrives, so it may fall as well as rise.
   */
  default int wireVersion(ReplicaId peer) {
    return WireFormat.VERSION_MIN;
  }

  /**
   * What a peer said was found to be false, or more than it may say. A transport that has real
   * connections counts it, and cuts off who keeps at it.
   */
  default void onFault(ReplicaId peer, PeerFault fault) {}

  /** False while a peer is cut off: what it said before is not worth a look any more. */
  default boolean isHeard(ReplicaId peer) {
    return true;
  }
}
