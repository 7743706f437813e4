package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.testnet.scenarios.demo.message.MessageStream.Trace;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Measures time in Algorand rounds on a network of two chains, of which one is Algorand. It records
 * the round in which each block of the other chain appeared and became final. Thread-safe.
 */
final class RoundClock {
  private final int algorand;

  /**
   * Maps each observed head of the other chain to the Algorand round that was the newest when that
   * head was first seen.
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
   * Returns the number of Algorand rounds from a message's finality on its source to its outcome,
   * or empty if either was not seen.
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
