package dev.mallard.bridge.family.model.deliver;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.MessageId;
import dev.mallard.picsou.internal.bundle.BundleSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The delivery of a stream's entries up to a target message from a user's account ([DLV-1]). Its
 * plan records the results here.
 */
public final class SelfDelivery {
  private static final int NOTES_MAX = 10;

  private final MessageId target;
  private final BundleNodes nodes;

  /**
   * Why entries were left pending, by index. An Inbox has at most 4,032 pending entries of a
   * stream.
   */
  private final SortedMap<Long, String> obstacles = new TreeMap<>();

  private Optional<MessageId> reply = Optional.empty();

  /**
   * Creates a delivery. The nodes may be of either chain, are not trusted, and are asked in order.
   */
  public SelfDelivery(MessageId target, List<? extends BundleSource> nodes) {
    this.target = target;
    this.nodes = new BundleNodes(nodes, target);
  }

  public MessageId target() {
    return target;
  }

  public BundleNodes nodes() {
    return nodes;
  }

  /** Records an entry, such as a receipt or refund, that the plan has sent back to the source. */
  public void onReply(long index) {
    reply = Optional.of(new MessageId(target.stream().reverse(), index));
  }

  /** Returns the last entry that the plan has sent back. */
  public Optional<MessageId> reply() {
    return reply;
  }

  /** Records why an accepted entry is left without an outcome. */
  public void leave(long index, String obstacle) {
    obstacles.put(index, obstacle);
  }

  /** Forgets an entry's obstacle, before the plan tries the entry again. */
  public void onAttempt(long index) {
    obstacles.remove(index);
  }

  /** Describes the entries that the plan had to leave without an outcome. */
  public List<String> leftPending() {
    return obstacles.keySet().stream().limit(NOTES_MAX).map(this::describePending).toList();
  }

  /** Describes why an accepted entry has no outcome. */
  public String describePending(long index) {
    return "message "
        + new MessageId(target.stream(), index)
        + " is accepted, but still pending: "
        + obstacles.getOrDefault(index, "repeat this command");
  }

  /** Returns a text such as "messages 3 to 7". */
  public static String describeRange(long first, long last) {
    return first == last ? "message " + last : "messages " + first + " to " + last;
  }

  /** Fails unless a node's delivery is certified by the validator set that the Inbox trusts. */
  public static void requireEpoch(Delivery delivery, long trusted) throws IOException {
    if (delivery.epoch().number() != trusted) {
      throw new IOException(
          ("has a certificate of epoch " + delivery.epoch().number())
              + (", and the Inbox trusts the validator set of epoch " + trusted)
              + "; after a replacement of the set, only the destination's nodes can have"
              + " older messages signed again");
    }
  }
}
