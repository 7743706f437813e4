package dev.mallard.rest.follow;

import dev.mallard.rest.ApiClient;
import dev.mallard.rest.ApiException;
import dev.mallard.rest.model.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a message's status from a node, and from fallback nodes if that node has a gap, is
 * unreachable or does not serve the route. Thread-safe.
 */
public final class MessageFollower {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long PAUSE_MILLIS_MIN = 300;
  private static final long PAUSE_MILLIS_MAX = 5_000;

  /** A read makes a node ask other nodes, so a gap counts only if it remains after this time. */
  private static final long RECHECK_MILLIS = 1_000;

  private final List<ApiClient> nodes;

  /**
   * Creates a follower with clients of your own, for example to send API tokens.
   *
   * @param nodes the main node, then the fallbacks; each should have a read timeout
   */
  public MessageFollower(List<ApiClient> nodes) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("name at least one node");
    }
    this.nodes = List.copyOf(nodes);
  }

  /** Creates a follower from the URLs of the main node and its fallbacks. */
  public static MessageFollower of(List<String> urls) {
    return new MessageFollower(urls.stream().map(MessageFollower::client).toList());
  }

  private static ApiClient client(String url) {
    ApiClient node = new ApiClient().setConnectTimeout(TIMEOUT).setReadTimeout(TIMEOUT);
    node.updateBaseUri(url.replaceFirst("/+$", ""));
    return node;
  }

  /** Returns the message as the nodes know it now. Its status may be {@code UNKNOWN}. */
  public Message now(String id) throws ApiException, InterruptedException {
    NodeReply reply = lookUp(id);
    return reply.message().orElseThrow(() -> reply.error().orElseThrow());
  }

  /**
   * Polls until the message is final, a transfer's payout is finalized, or the status is settled
   * and only the receipt is unknown. Also waits while the message is not sent yet, or the main node
   * is unreachable.
   *
   * @param onChange receives the message at once and after each change
   * @throws StatusUnknownException if no node knows the status or is still reading it
   * @throws ApiException if the main node refuses the request
   */
  public Message outcome(String id, Consumer<Message> onChange)
      throws ApiException, InterruptedException {
    Optional<Message> last = Optional.empty();
    boolean wasStuck = false;
    long pause = PAUSE_MILLIS_MIN;
    while (true) {
      NodeReply reply = lookUp(id);
      if (reply.message().isPresent() && !reply.message().equals(last)) {
        last = reply.message();
        pause = PAUSE_MILLIS_MIN;
        onChange.accept(last.get());
        if (last.get().getIsFinal() || Boolean.TRUE.equals(last.get().getAwaitsOnlyReceipt())) {
          return last.get();
        }
      }
      if (wasStuck && reply.isStuck()) {
        return reply
            .known()
            .orElseThrow(() -> new StatusUnknownException(id, reply.unknown().orElseThrow()));
      }
      wasStuck = reply.isStuck();
      Thread.sleep(wasStuck ? RECHECK_MILLIS : pause);
      pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
    }
  }

  private NodeReply lookUp(String id) throws ApiException, InterruptedException {
    int main = 0;
    NodeReply best = NodeReply.read(nodes.get(main), id);
    // A node that does not serve the stream is skipped, as if it were not listed.
    while (best.isNotServed() && main + 1 < nodes.size()) {
      best = NodeReply.read(nodes.get(++main), id);
    }
    if (best.isRefused()) {
      throw best.error().orElseThrow();
    }
    for (int i = main + 1;
        i < nodes.size() && best.rank().compareTo(NodeReply.Rank.COMPLETE) > 0;
        i++) {
      NodeReply reply = NodeReply.read(nodes.get(i), id);
      // A fallback that is unreachable, or has never heard of the message, gives no reason to wait.
      boolean isUsable = reply.message().isPresent() || reply.unknown().isPresent();
      if (isUsable && !reply.isBehind(best) && reply.rank().compareTo(best.rank()) < 0) {
        best = reply;
      }
    }
    return best;
  }
}
