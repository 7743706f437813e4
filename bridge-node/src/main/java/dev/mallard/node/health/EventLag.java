package dev.mallard.node.health;

import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * Tracks whether this node is behind in reading the Inbox's events for one remote chain. The node
 * learns of receipts from those events. While it is behind, a missing receipt is therefore no sign
 * of a fault on the remote chain. Thread-safe.
 */
final class EventLag {
  private final LastingFault reads = new LastingFault();
  private final LastingFault backlog = new LastingFault();

  void onRead() {
    reads.onSuccess();
  }

  void onUnavailable(String reason, long nowMillis) {
    reads.onFailure(reason, nowMillis);
  }

  void onBacklog(long blocks, long nowMillis) {
    if (blocks == 0) {
      backlog.onSuccess();
    } else {
      backlog.onFailure("the events of " + blocks + " blocks are still unread", nowMillis);
    }
  }

  boolean isLate(long nowMillis) {
    return backlog.last().isPresent() || reads.lasting(nowMillis).isPresent();
  }

  /**
   * Returns a warning if reads of the events have kept failing, or a backlog has persisted, for
   * long enough to count as a {@link LastingFault}.
   */
  Optional<Health> notice(StreamId incoming, String rpcKey, long nowMillis) {
    String repair = "repair the chain node, or add another one to " + rpcKey;
    return reads
        .lasting(nowMillis)
        .map(reason -> notice(incoming, reason, repair))
        .or(() ->
            backlog
                .lasting(nowMillis)
                .map(reason -> notice(incoming, reason, "wait; if that number grows, " + repair)));
  }

  private static Health notice(StreamId incoming, String detail, String remedy) {
    return HealthCode.EVENTS
        .of(incoming)
        .notice(detail, "messages still cross, but their status is out of date; " + remedy);
  }
}
