package dev.mallard.testnet.convergence;

import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the facts of all entries from the two chains' events, without any code of the node. */
final class Oracle {
  private final List<TestChain> chains;
  private final Map<MessageId, Facts> entries = new LinkedHashMap<>();

  Oracle(List<TestChain> chains) {
    this.chains = chains;
  }

  /** Reads both chains up to their newest blocks, which no node can be ahead of. */
  void read() throws IOException {
    for (TestChain chain : chains) {
      chain.readEvents(this);
    }
  }

  Facts of(StreamId stream, long index) {
    return of(new MessageId(stream, index));
  }

  Facts of(MessageId id) {
    return entries.computeIfAbsent(id, Facts::new);
  }

  List<Facts> all() {
    return entries.values().stream().filter(facts -> facts.sent != null).toList();
  }

  List<Facts> unexecuted() {
    return all().stream().filter(facts -> facts.executed == null).toList();
  }
}
