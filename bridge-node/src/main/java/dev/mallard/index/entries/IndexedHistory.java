package dev.mallard.index.entries;

import dev.mallard.chain.MessageId;
import dev.mallard.replica.LocalHistory;
import dev.mallard.stake.StreamId;
import dev.mallard.status.IndexStatus;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Shows a replica the gaps of the message index. */
public record IndexedHistory(Supplier<IndexStatus> status) implements LocalHistory {
  @Override
  public boolean isPending(MessageId incoming) {
    IndexStatus.StreamIndex index = of(incoming.stream());
    return index.count().isPresent() && incoming.index() > index.settled();
  }

  @Override
  public OptionalLong count(StreamId stream) {
    return of(stream).count();
  }

  @Override
  public Events eventsSince(StreamId stream, long chainMillis) {
    return of(stream)
        .missingEventsSince(chainMillis)
        .map(reason -> reason == IndexStatus.Reason.NOT_READ ? Events.UNREAD : Events.LOST)
        .orElse(Events.INDEXED);
  }

  private IndexStatus.StreamIndex of(StreamId stream) {
    return status.get().of(stream).orElseGet(() -> IndexStatus.StreamIndex.unread(stream));
  }
}
