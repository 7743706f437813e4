package dev.mallard.testnet.game;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * The forgers' retries, claims and delayed payouts that wait on the chains, and their attempts to
 * collect them.
 */
final class Loot {
  private static final String FORGER = Account.FORGER.address();

  /** Smaller payouts are not worth a transaction. */
  private static final BigInteger DUST = Asset.tokens(1);

  private final GameNetwork network;
  private final Trace trace;

  /** The retries and claims that have not succeeded yet. */
  private final List<RemoteFunctionCall<?>> stored = new ArrayList<>();

  private final Map<GameChain, BigInteger> lastSeen = new HashMap<>();
  private final Map<GameChain, List<BigInteger>> waiting = new HashMap<>();

  Loot(GameNetwork network, Trace trace) {
    this.network = network;
    this.trace = trace;
  }

  /** Remembers a delivered entry that the Inbox has kept for a retry. */
  void keep(OutboxEntry failed) {
    stored.add(network.destination.inbox.retry(network.source.id, InboxCalls.entry(failed)));
  }

  /** Remembers the claim that a delivered cancellation has opened for a deposit. */
  void claim(OutboxEntry cancellation, OutboxEntry deposit) throws Exception {
    Hash32 cause = network.forward.hash(cancellation);
    Hash32 before = network.reverse.accAt(deposit.index() - 1);
    Inbox inbox = network.destination.inbox;
    stored.add(
        inbox.claim(
            network.source.id, cause.toBytes(), InboxCalls.entry(deposit), before.toBytes()));
  }

  /**
   * Takes all that can be paid now. While payouts are paused, the forgers save their stored retries
   * and claims for later.
   */
  void collect() throws Exception {
    if (!network.forward.isPaused()) {
      useStored();
      release(network.destination);
    }
    if (!network.reverse.isPaused()) {
      release(network.source);
    }
  }

  /** Tries all retries and claims, and returns whether one has succeeded. */
  boolean useStored() throws Exception {
    int before = stored.size();
    GameChain chain = network.destination;
    for (RemoteFunctionCall<?> call : List.copyOf(stored)) {
      if (chain.attempt(FORGER, chain.inbox, call)) {
        stored.remove(call);
        trace.add("forgers: retry or claim", "");
      }
    }
    return stored.size() < before;
  }

  private void release(GameChain chain) throws Exception {
    List<BigInteger> numbers = waiting.computeIfAbsent(chain, _ -> new ArrayList<>());
    BigInteger count = chain.bridge.delayedCount().send();
    for (BigInteger seen = lastSeen.getOrDefault(chain, BigInteger.ZERO);
        seen.compareTo(count) < 0;
        seen = seen.add(BigInteger.ONE)) {
      numbers.add(seen.add(BigInteger.ONE));
    }
    lastSeen.put(chain, count);
    for (BigInteger number : List.copyOf(numbers)) {
      var payout = chain.bridge.delayed(number).send();
      if (payout.component5().compareTo(DUST) < 0 || !payout.component3().equals(FORGER)) {
        numbers.remove(number);
      } else if (chain.attempt(FORGER, chain.bridge, chain.bridge.release(number))) {
        String amount = Asset.format(payout.component5());
        trace.add("forgers: release", number + " of " + amount + " on chain " + chain.id);
      }
    }
  }
}
