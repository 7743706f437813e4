package dev.mallard.node.store.index;

import dev.mallard.chain.UnfinalEntries;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds the messages of unfinalized blocks in memory. Each call of {@code replace} passes the
 * complete list of unfinalized blocks; the messages of a block object that the previous call also
 * passed are reused, not converted again. One thread calls {@code replace}; any thread may read.
 */
final class UnfinalizedMessages {
  private IdentityHashMap<UnfinalEntries, List<MessageRecord>> known = new IdentityHashMap<>();
  private volatile List<MessageRecord> newestFirst = List.of();

  List<MessageRecord> newestFirst() {
    return newestFirst;
  }

  /**
   * Replaces the set of unfinalized blocks, and returns the messages that were added, removed or
   * changed.
   */
  List<MessageIndex.Change> replace(List<UnfinalEntries> blocks, TokenBridges bridges) {
    IdentityHashMap<UnfinalEntries, List<MessageRecord>> now = new IdentityHashMap<>();
    List<MessageRecord> all = new ArrayList<>();
    Set<MessageRecord> added = new LinkedHashSet<>();
    for (UnfinalEntries sent : blocks) {
      List<MessageRecord> messages = known.remove(sent);
      if (messages == null) {
        messages = messagesOf(sent, bridges);
        added.addAll(messages);
      }
      now.put(sent, messages);
      all.addAll(messages);
    }
    List<MessageRecord> removed =
        known.values().stream().flatMap(List::stream).filter(old -> !added.remove(old)).toList();
    known = now;
    newestFirst = List.copyOf(all.reversed());
    return Stream.concat(removed.stream(), added.stream())
        .map(message -> new MessageIndex.Change(message.stream(), message.index(), message.index()))
        .toList();
  }

  private static List<MessageRecord> messagesOf(UnfinalEntries sent, TokenBridges bridges) {
    MessageOutcome status = MessageOutcome.reached(Map.of(MessageStage.SENT, sent.millis()));
    return MessageUpdate.of(
            sent.stream(),
            0,
            0,
            sent.entries(),
            sent.transactions(),
            bridges,
            bridges.of(sent.stream())::equals)
        .messages()
        .stream()
        .map(message -> message.with(message.sourceTransaction(), status))
        .toList();
  }
}
