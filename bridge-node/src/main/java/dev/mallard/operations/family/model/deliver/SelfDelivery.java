package dev.mallard.operations.family.model.deliver;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.picsou.internal.bundle.BundleSource;
import java.io.IOException;
import java.util.ArrayList;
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

  /** Describes the entries that the Inbox has accepted, but that the plan could not execute. */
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

  /** The untrusted nodes that supply bundles. A node that fails is asked last from then on. */
  public static final class BundleNodes {
    private final List<BundleSource> nodes;
    private final MessageId target;

    public BundleNodes(List<? extends BundleSource> nodes, MessageId target) {
      this.nodes = new ArrayList<>(nodes);
      this.target = target;
    }

    /**
     * Returns the first good response, or fails with each node's reason.
     *
     * @param request fails with a description of the node's behaviour, such as "does not respond"
     */
    public <T> T ask(IoFunction<BundleSource, T> request) throws IOException {
      StringBuilder reasons = new StringBuilder();
      for (int tried = 0; tried < nodes.size(); tried++) {
        BundleSource node = nodes.getFirst();
        try {
          return send(request, node);
        } catch (IOException e) {
          reasons.append("\n  ").append(node.url()).append(' ').append(e.getMessage());
          nodes.add(nodes.removeFirst());
        }
      }
      throw new IOException(
          "no node could provide the bundles up to message " + target + ":" + reasons);
    }

    private static <T> T send(IoFunction<BundleSource, T> request, BundleSource node)
        throws IOException {
      try {
        return request.apply(node);
      } catch (IllegalArgumentException malformed) {
        throw new IOException("serves a malformed bundle: " + malformed.getMessage(), malformed);
      }
    }
  }
}
