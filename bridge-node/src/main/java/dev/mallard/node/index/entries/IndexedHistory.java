package dev.mallard.node.index.entries;

import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.node.link.LocalHistory;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.stake.StreamId;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Implements {@link LocalHistory} from the message index's gaps, so that a node can tell whether
 * its status responses to peers are complete.
 */
public record IndexedHistory(Supplier<IndexStatus> status) implements LocalHistory {
  @Override
  public boolean isPending(MessageId incoming, boolean predatesStart) {
    IndexStatus.StreamIndex index = of(incoming.stream());
    if (index.count().isEmpty() || incoming.index() <= index.settled()) {
      return false;
    }
    // An accepted entry may have got its outcome out of order, in a block that the index lacks
    // ([AVM-4]). Pruned blocks are assumed to precede this node's start, and so matter only for
    // older entries. Otherwise no accepted entry could be reported as pending on a pruned chain.
    return incoming.index() > index.count().getAsLong()
        || index
            .missingEventsSince(0)
            .filter(gap -> predatesStart || gap == IndexStatus.Reason.NOT_READ)
            .isEmpty();
  }

  @Override
  public OptionalLong count(StreamId stream) {
    return of(stream).count();
  }

  @Override
  public InboxRecovery recovery(StreamId incoming) {
    return of(incoming).recovery();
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
