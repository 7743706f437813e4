package dev.mallard.operations.evm.audit;

import dev.mallard.operations.family.model.audit.RouteAccounts.Omitted;
import dev.mallard.operations.family.model.audit.RouteAccounts.Payment;
import dev.mallard.operations.family.model.audit.RouteAccounts.Sent;
import dev.mallard.stake.Hash32;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The newest records of each kind that an audit has read from a route's logs. Not thread-safe. */
final class RouteRecords {
  private final int capacity;
  private final SequencedMap<Long, Sent> sent = new LinkedHashMap<>();
  private final Deque<Payment> paid = new ArrayDeque<>();
  private final SequencedMap<Hash32, Rejection> rejections = new LinkedHashMap<>();
  private final SequencedMap<Long, Delay> waiting = new LinkedHashMap<>();
  private Omitted omitted = Omitted.NONE;

  /**
   * The transfer for which a payout or a refund is made.
   *
   * @param isAudited whether the payout or refund comes from the remote chain that is being
   *     audited, rather than from a third chain
   */
  record Delay(boolean isAudited, long index, boolean isRefund) {
    Omitted omitFrom(Omitted others) {
      return isAudited ? others.withPayment(index, isRefund) : others;
    }
  }

  private record Rejection(long index, long message) {}

  /** Keeps at most {@code capacity} records of each kind. */
  RouteRecords(int capacity) {
    this.capacity = capacity;
  }

  void onSent(Sent transfer) {
    sent.put(transfer.transfer().id().index(), transfer);
    if (sent.size() > capacity) {
      omitted = omitted.withSent(sent.pollFirstEntry().getKey());
    }
  }

  void onPaid(Payment payment) {
    paid.add(payment);
    if (paid.size() > capacity) {
      Payment oldest = paid.removeFirst();
      omitted = omitted.withPayment(oldest.index(), oldest.isRefund());
    }
  }

  void onRejected(Hash32 key, long index, long message) {
    rejections.putLast(key, new Rejection(index, message));
    if (rejections.size() > capacity) {
      omitted = omitted.withRejected(rejections.pollFirstEntry().getValue().index());
    }
  }

  void onDelayed(long id, Delay delay) {
    waiting.put(id, delay);
    if (waiting.size() > capacity) {
      omitted = waiting.pollFirstEntry().getValue().omitFrom(omitted);
    }
  }

  /**
   * Removes a waiting payout and returns its record, or empty if the record was already dropped,
   * for example for lack of capacity.
   */
  Optional<Delay> onEnded(long id) {
    return Optional.ofNullable(waiting.remove(id));
  }

  /** Removes the waiting payouts that the audited connection's other chain has caused. */
  void onAllCancelled() {
    waiting.values().removeIf(Delay::isAudited);
  }

  Map<Long, Sent> sent() {
    return Map.copyOf(sent);
  }

  List<Payment> paid() {
    return List.copyOf(paid);
  }

  /**
   * Maps the key of each rejected transfer to the index of the newest message that reported the
   * rejection to the transfer's source.
   */
  Map<Hash32, Long> rejections() {
    return rejections.entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, one -> one.getValue().message()));
  }

  /** Returns the payouts that wait, from any chain, by their ids and oldest first. */
  Map<Long, Delay> waiting() {
    return new LinkedHashMap<>(waiting);
  }

  Omitted omitted() {
    return omitted;
  }
}
