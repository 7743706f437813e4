package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.MessageId;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.family.model.guide.StreamWarning;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Decides whether an undelivered message is overdue, from its source chain alone.
 *
 * <p>A message is overdue when it is older than a minute plus twice the source's finality lag. That
 * lag is the time between the source's finalized block and its newest block. It counts twice
 * because finality can advance in steps, as it does on Ethereum.
 */
public final class OverdueCheck {
  private static final long OVERDUE_SECONDS = StreamWarning.OVERDUE_AGE.toSeconds();

  /**
   * The number of blocks that are searched for a message's log. An older message is reported with
   * the age of the oldest searched block.
   */
  private static final long SEARCHED_BLOCKS = 10_000;

  private static final long FIRST_SPAN_BLOCKS = 16;

  private OverdueCheck() {}

  /** Returns the message's age if it was sent and is overdue. The search may be slow. */
  public static Optional<Duration> age(DeployedChain source, MessageId id) throws IOException {
    PinnedChain head = PinnedChain.newest(source.file(), source.chain(), source.version());
    if (!isSent(head, id)) {
      return Optional.empty();
    }
    long now = Math.max(head.time().getEpochSecond(), Instant.now().getEpochSecond());
    Search search = search(source, head, id);
    long waited = now - search.sentBy().getEpochSecond();
    long limit =
        waited < OVERDUE_SECONDS
            ? OVERDUE_SECONDS
            : OVERDUE_SECONDS + 2 * finalityLag(source, head.time().getEpochSecond());
    if (waited >= limit && (search.obstacle().isEmpty() || !wasSentAfter(head, id, now - limit))) {
      return Optional.of(Duration.ofSeconds(search.isLogOmitted() ? limit : waited));
    }
    if (search.obstacle().isPresent()) {
      throw search.obstacle().get();
    }
    return Optional.empty();
  }

  private static boolean isSent(PinnedChain chain, MessageId id) throws IOException {
    BigInteger destination = BigInteger.valueOf(id.stream().destination().value());
    return id.index() <= chain.read(chain.outboxReader().stream(destination)).count();
  }

  /**
   * Returns whether the Outbox's state shows that the message was not yet sent at a time in Unix
   * seconds. The state is read because a missing log does not prove that the message is old: an
   * RPC's logs may lag its state.
   */
  private static boolean wasSentAfter(PinnedChain head, MessageId id, long seconds) {
    try {
      long older = Math.max(0, head.block() - SEARCHED_BLOCKS);
      long newer = head.block() + 1;
      // Search for the last block at that time, in doubling steps back from the newest block. A
      // plain bisection would start at an old block, which the RPC may have pruned.
      for (long step = 1; newer - older > 1; step *= 2) {
        long probe = Math.max(newer - step, (older + newer) / 2);
        if (head.timeOf(probe).getEpochSecond() > seconds) {
          newer = probe;
        } else {
          older = probe;
        }
      }
      return !isSent(head.at(older), id);
    } catch (IOException pruned) {
      return false;
    }
  }

  /**
   * The end of a search for a message's log.
   *
   * @param sentBy the time of the log's block, or else of the oldest searched block
   * @param obstacle why the search has ended without the log
   * @param isLogOmitted whether the RPC has served all blocks without the log, as some do after
   *     pruning; it is then unknown how far back its logs reach
   */
  private record Search(Instant sentBy, Optional<IOException> obstacle, boolean isLogOmitted) {}

  /**
   * Searches backwards for the message's log, doubling the range each time. If the RPC fails for
   * old blocks, the ranges searched so far still give a minimum age.
   */
  private static Search search(DeployedChain source, PinnedChain head, MessageId id) {
    BigInteger destination = BigInteger.valueOf(id.stream().destination().value());
    long deployed = source.file().deploymentBlock();
    long oldest = Math.max(deployed, head.block() - SEARCHED_BLOCKS);
    Instant sentBy = head.time();
    long first = Long.MAX_VALUE;
    for (long span = FIRST_SPAN_BLOCKS; first > oldest; span *= 2) {
      first = Math.max(oldest, head.block() - span);
      try {
        Optional<Log> sent =
            source
                .events(
                    source.file().outbox(),
                    Outbox.SENT_EVENT,
                    destination,
                    BigInteger.valueOf(id.index()))
                .since(first)
                .newest();
        if (sent.isPresent()) {
          return new Search(
              head.timeOf(sent.get().getBlockNumber().longValueExact()), Optional.empty(), false);
        }
        sentBy = head.timeOf(first);
      } catch (IOException unserved) {
        return new Search(sentBy, Optional.of(unserved), false);
      }
    }
    IOException missing =
        new IOException(source.file().label() + " did not return the log of message " + id.index());
    return new Search(sentBy, Optional.of(missing), oldest == deployed);
  }

  /** Returns the seconds between the chain's finalized block and its newest block. */
  private static long finalityLag(DeployedChain chain, long newestSeconds) throws IOException {
    // The chain file's profile overrides are applied here, because a client that was opened for
    // third parties' requests does not have them.
    if (chain.chain().profile().overriddenBy(chain.file().profile()).isFinalityInstant()) {
      return 0;
    }
    BlockHead finalized =
        chain
            .chain()
            .blocks()
            .header("finalized")
            .orElseThrow(() -> new IOException(chain.file().label() + " has no finalized block"));
    return Math.max(0, newestSeconds - finalized.timestampSeconds());
  }
}
