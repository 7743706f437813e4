package dev.mallard.evm.transfer;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.guide.Quote;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Finds an overdue message by reading only its source and destination chains, without a bridge
 * node.
 *
 * <p>A message is overdue when it is older than a minute plus twice the source's finality lag. That
 * lag is the time between the source's finalized block and its newest block. It counts twice
 * because finality can advance in steps, as it does on Ethereum.
 */
public final class OverdueCheck {
  private static final long OVERDUE_SECONDS = 60;

  /**
   * The number of blocks that are searched for a message's log. An older message is reported with
   * the age of the oldest searched block.
   */
  private static final long SEARCHED_BLOCKS = 10_000;

  private OverdueCheck() {}

  /**
   * Returns a warning with the code {@code overdue} if the stream's oldest undelivered message is
   * overdue. The search may be slow.
   *
   * @throws IOException if a chain cannot be read
   */
  public static Optional<Quote.Warning> run(ChainFile from, ChainFile to) throws IOException {
    try (MessageTracker chains = MessageTracker.open(from, to)) {
      return read(chains.source(), chains.destination());
    }
  }

  private static Optional<Quote.Warning> read(DeployedChain source, DeployedChain destination)
      throws IOException {
    PinnedChain head = PinnedChain.newest(source.file(), source.chain(), source.version());
    long next = destination.acceptedFrom(source) + 1;
    if (next > head.sentTo(destination)) {
      return Optional.empty();
    }
    long first = Math.max(source.file().deploymentBlock(), head.block() - SEARCHED_BLOCKS);
    Optional<Log> sent =
        source
            .events(
                source.outbox(), Outbox.SENT_EVENT, destination.number(), BigInteger.valueOf(next))
            .since(first)
            .newest();
    if (sent.isEmpty() && first == source.file().deploymentBlock()) {
      throw new IOException("chain " + source.id() + " did not return the log of message " + next);
    }
    long block = sent.map(log -> log.getBlockNumber().longValueExact()).orElse(first);
    long newest = head.time().getEpochSecond();
    long waited =
        Math.max(newest, Instant.now().getEpochSecond())
            - source.chain().block(block).getTimestamp().longValueExact();
    if (waited < OVERDUE_SECONDS || waited < OVERDUE_SECONDS + 2 * finalityLag(source, newest)) {
      return Optional.empty();
    }
    String cause =
        "it has not arrived on chain " + destination.id() + "; only the nodes' status shows why";
    return Optional.of(
        Quote.Warning.overdue(new StreamId(source.id(), destination.id()), waited, cause));
  }

  /** Returns the seconds between the chain's finalized block and its newest block. */
  private static long finalityLag(DeployedChain chain, long newestSeconds) throws IOException {
    BlockHead finalized =
        new EvmNode(chain.file().rpc(), chain.chain().profile())
            .block("finalized")
            .orElseThrow(() -> new IOException("chain " + chain.id() + " has no finalized block"));
    return Math.max(0, newestSeconds - finalized.timestampSeconds());
  }
}
