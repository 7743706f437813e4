package dev.mallard.operations.evm.route;

import dev.mallard.chain.evm.EvmReader;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Computes the amount that a route's contract has taken in, minus the amount that it has paid out.
 * The contract does not store this total, so it is summed from the logs. The sum up to the last
 * final block is kept between calls. Thread-safe.
 */
public final class RouteIntake {
  /** The number of blocks whose logs are in memory at once. */
  public static final long WINDOW_BLOCKS = 10_000;

  /**
   * For each event other than a payout, the signed amount by which it changes the total that the
   * contract has taken in.
   */
  private static final Map<Hash32, Function<Log, BigInteger>> CHANGES =
      Map.of(
          TokenBridgeReader.TRANSFER_SENT.topic(),
          log -> TokenBridgeReader.TRANSFER_SENT.decode(log).amount(),
          TokenRouteReader.RESERVE_FUNDED.topic(),
          TokenRouteReader.RESERVE_FUNDED::decode,
          TokenRouteReader.INHERITED.topic(),
          TokenRouteReader.INHERITED::decode,
          TokenRouteReader.HANDED_OVER.topic(),
          log -> TokenRouteReader.HANDED_OVER.decode(log).negate());

  private final DeployedChain chain;
  private final BridgeAddress address;
  private BigInteger finalized = BigInteger.ZERO;
  private long nextBlock;

  RouteIntake(DeployedChain chain, BridgeAddress address) {
    this.chain = chain;
    this.address = address;
    this.nextBlock = chain.file().deploymentBlock();
  }

  /** Returns the first topic of an event's logs. */
  public static Hash32 topicOf(Event event) {
    return Hash32.fromHex(EventEncoder.encode(event));
  }

  /** Returns the topics of the events in which the contract takes in or pays out tokens. */
  public static List<Hash32> topics() {
    return Stream.concat(
            CHANGES.keySet().stream(),
            Kind.topics(Kind.PAID, Kind.REFUNDED, Kind.RELEASED).stream())
        .toList();
  }

  /**
   * Returns the amount taken in minus the amount paid out, according to the given logs of a route.
   */
  public static BigInteger of(List<Log> logs) throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (Log log : logs) {
      Hash32 topic = Hash32.fromHex(log.getTopics().getFirst());
      sum = sum.add(CHANGES.getOrDefault(topic, _ -> BigInteger.ZERO).apply(log));
    }
    for (PayoutEvent event : PayoutEvent.decodeAll(logs, Kind.values())) {
      if (event instanceof PayoutEvent.Paid paid) {
        sum = sum.subtract(paid.amount());
      } else if (event instanceof PayoutEvent.Ended ended && ended.isReleased()) {
        sum = sum.subtract(ended.amount());
      }
    }
    return sum;
  }

  /**
   * Returns the amount taken in minus the amount paid out, as of the newest block. After a failure,
   * the next call resumes the scan of the logs.
   */
  synchronized BigInteger read() throws IOException {
    EvmReader blocks = chain.chain().blocks();
    LogSearch search = blocks.logs(List.of(address), List.of(topics()));
    long lastFinal = blocks.header("finalized").map(head -> head.ref().number()).orElse(-1L);
    while (nextBlock <= lastFinal) {
      long last = Math.min(lastFinal, nextBlock + WINDOW_BLOCKS - 1);
      finalized = finalized.add(of(search.all(nextBlock, last)));
      nextBlock = last + 1;
    }
    long newest = blocks.blockNumber();
    return nextBlock > newest ? finalized : finalized.add(of(search.all(nextBlock, newest)));
  }
}
