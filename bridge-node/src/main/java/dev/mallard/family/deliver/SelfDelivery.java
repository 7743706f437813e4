package dev.mallard.family.deliver;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.MessageId;
import dev.mallard.family.chain.Plan;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Delivers a stream's entries up to a target message from a user's account ([DLV-1]). */
public interface SelfDelivery extends AutoCloseable {
  /** Returns whether the target and all earlier entries have their outcome. */
  boolean isDone() throws IOException;

  /**
   * Returns a plan after which the target has its outcome.
   *
   * @throws IOException if the Inbox would refuse the first transaction, or no node supplies one of
   *     the bundles
   */
  Plan plan() throws IOException;

  /**
   * Returns the last entry, such as a receipt or refund, that the plan has sent back to the source.
   */
  Optional<MessageId> reply();

  /** Describes the other entries that the plan had to leave without an outcome. */
  default List<String> leftPending() {
    return List.of();
  }

  @Override
  void close();

  /** Returns a text such as "messages 3 to 7". */
  static String describeRange(long first, long last) {
    return first == last ? "message " + last : "messages " + first + " to " + last;
  }

  /** Fails unless a node's delivery is certified by the validator set that the Inbox trusts. */
  static void requireEpoch(Delivery delivery, long trusted) throws IOException {
    if (delivery.epoch().number() != trusted) {
      throw new IOException(
          ("has a certificate of epoch " + delivery.epoch().number())
              + (", and the Inbox trusts the validator set of epoch " + trusted)
              + "; after a replacement of the set, only the destination's nodes can have"
              + " older messages signed again");
    }
  }
}
