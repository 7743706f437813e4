package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.testnet.scenarios.demo.message.MessageStream.Trace;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Dates the blocks of a network's two chains in rounds of one of them, which is an Algorand chain.
 * Thread-safe.
 */
final class RoundClock {
  private final int algorand;

  /**
   * For each observed head of the other chain, the Algorand round that was the newest when it was
   * first seen.
   */
  private final NavigableMap<Long, Long> produced = new ConcurrentSkipListMap<>();

  private final NavigableMap<Long, Long> finalized = new ConcurrentSkipListMap<>();

  /** Creates a clock that counts the rounds of the chain with the given index. */
  RoundClock(int algorand) {
    this.algorand = algorand;
  }

  void sample(List<MessageUser> users) throws IOException {
    onSample(users.get(1 - algorand).heads(), users.get(algorand).heads().latest());
  }

  void onSample(MessageUser.Heads other, long round) {
    produced.putIfAbsent(other.latest(), round);
    finalized.putIfAbsent(other.finalized(), round);
  }

  /**
   * Returns the rounds from a message's finality on its source to its outcome, or empty if either
   * was not seen.
   */
  Optional<Long> latency(Trace trace) {
    if (trace.sent().isEmpty() || trace.outcomes().isEmpty()) {
      return Optional.empty();
    }
    long sent = trace.sent().get().block();
    long settled = trace.outcomes().getFirst().block();
    return trace.order().route().from() == algorand
        ? Optional.ofNullable(produced.ceilingEntry(settled)).map(seen -> seen.getValue() - sent)
        : Optional.ofNullable(finalized.ceilingEntry(sent)).map(seen -> settled - seen.getValue());
  }
}
