package dev.mallard.bridge.evm.route;

import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.chain.evm.EvmReader;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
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

  private static final Map<Hash32, Function<Log, BigInteger>> CHANGES =
      Map.of(
          topicOf(TokenRoute.TRANSFERSENT_EVENT),
          log -> TokenRoute.getTransferSentEventFromLog(log).amount,
          topicOf(TokenRoute.RESERVEFUNDED_EVENT),
          log -> TokenRoute.getReserveFundedEventFromLog(log).amount,
          topicOf(TokenRoute.INHERITED_EVENT),
          log -> TokenRoute.getInheritedEventFromLog(log).amount,
          topicOf(TokenRoute.HANDEDOVER_EVENT),
          log -> TokenRoute.getHandedOverEventFromLog(log).amount.negate(),
          topicOf(TokenRoute.TRANSFERRELEASED_EVENT),
          log -> TokenRoute.getTransferReleasedEventFromLog(log).amount.negate(),
          topicOf(TokenRoute.TRANSFERREFUNDED_EVENT),
          log -> TokenRoute.getTransferRefundedEventFromLog(log).amount.negate(),
          topicOf(TokenRoute.DELAYEDRELEASED_EVENT),
          log -> TokenRoute.getDelayedReleasedEventFromLog(log).amount.negate());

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

  /** Returns the first topics of the logs that change the intake. */
  public static Set<Hash32> topics() {
    return CHANGES.keySet();
  }

  /** Returns by how much some logs of a route change its intake. */
  public static BigInteger of(List<Log> logs) {
    return logs.stream()
        .map(log ->
            CHANGES
                .getOrDefault(Hash32.fromHex(log.getTopics().getFirst()), _ -> BigInteger.ZERO)
                .apply(log))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** Returns the intake at the newest block. A call after a failure goes on where that stopped. */
  synchronized BigInteger read() throws IOException {
    EvmReader blocks = chain.chain().blocks();
    LogSearch search = blocks.logs(List.of(address), List.of(List.copyOf(CHANGES.keySet())));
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
