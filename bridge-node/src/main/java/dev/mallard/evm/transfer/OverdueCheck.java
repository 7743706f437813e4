package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.family.transfer.TransferClient;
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
  private static final long OVERDUE_SECONDS = TransferClient.OVERDUE.toSeconds();

  /**
   * The number of blocks that are searched for a message's log. An older message is reported with
   * the age of the oldest searched block.
   */
  private static final long SEARCHED_BLOCKS = 10_000;

  private OverdueCheck() {}

  /** Returns the message's age if it was sent and is overdue. The search may be slow. */
  public static Optional<Duration> age(DeployedChain source, MessageId id) throws IOException {
    PinnedChain head = PinnedChain.newest(source.file(), source.chain(), source.version());
    BigInteger destination = BigInteger.valueOf(id.stream().destination().value());
    long next = id.index();
    if (next > callView(head.outbox().stream(destination)).component1().longValueExact()) {
      return Optional.empty();
    }
    long first = Math.max(source.file().deploymentBlock(), head.block() - SEARCHED_BLOCKS);
    Optional<Log> sent =
        source
            .events(source.outbox(), Outbox.SENT_EVENT, destination, BigInteger.valueOf(next))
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
    return Optional.of(Duration.ofSeconds(waited));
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
