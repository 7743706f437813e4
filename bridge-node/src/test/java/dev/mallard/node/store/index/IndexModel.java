package dev.mallard.node.store.index;

import dev.mallard.node.store.index.IndexColumns.StoredMessage;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The messages that the index must hold, as a plain list in indexing order. */
final class IndexModel {
  private final List<StoredMessage> stored = new ArrayList<>();
  private long next = 1;

  List<StoredMessage> stored() {
    return stored;
  }

  Optional<MessageRecord> find(StreamId stream, long index) {
    return stored.stream()
        .map(StoredMessage::message)
        .filter(message -> message.index() == index && message.stream().equals(stream))
        .findAny();
  }

  /** Adds consecutive messages of a stream, in place of any with the same indexes. */
  void put(List<MessageRecord> messages) {
    remove(messages.getFirst().stream(), messages.getFirst().index(), messages.getLast().index());
    messages.forEach(message -> stored.add(new StoredMessage(next++, message)));
  }

  void remove(StreamId stream, long first, long last) {
    stored.removeIf(each ->
        each.message().stream().equals(stream)
            && each.message().index() >= first
            && each.message().index() <= last);
  }

  void prune(int kept) {
    stored.removeIf(each -> each.arrival() < next - kept);
  }

  void reopen() {
    next = stored.isEmpty() ? 1 : stored.getLast().arrival() + 1;
  }

  /** Returns all pages of a query that has at most one criterion. */
  List<MessageRecord> search(MessageQuery query) {
    List<MessageRecord> found =
        stored.reversed().stream()
            .map(StoredMessage::message)
            .filter(query::matchesUnfinalized)
            .toList();
    return query.stream().isEmpty()
        ? found
        : found.stream().sorted(Comparator.comparingLong(MessageRecord::index).reversed()).toList();
  }
}
