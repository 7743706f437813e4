package dev.mallard.node.store.index.coverage;

import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.InboxEvent;
import org.apache.tuweni.bytes.Bytes;

/**
 * The backfill's search, newest block first, for the first delivery after an Inbox's rewind
 * ([EPOCH-9]). Other nodes may have delivered before this node noticed the rewind.
 *
 * @param reliableFrom the oldest block that is known to hold no delivery from before the rewind
 * @param entry the first entry after the rewind, or 0 if the search is over
 */
public record RewindSearch(long reliableFrom, long entry) {
  /** The name of the incoming stream's progress record. */
  public static final String RECORD = "rewind";

  public static RewindSearch of(Bytes record) {
    return new RewindSearch(record.getLong(0), record.getLong(Long.BYTES));
  }

  public Bytes encode() {
    return Bytes.concatenate(Bytes.ofUnsignedLong(reliableFrom), Bytes.ofUnsignedLong(entry));
  }

  public boolean isOver() {
    return entry == 0;
  }

  /**
   * Returns the search's state after the events of the block range that ends just before {@link
   * #reliableFrom}.
   */
  public RewindSearch after(ChainHistory.Page<InboxEvent> page) {
    return page.items().reversed().stream()
        .filter(event -> event instanceof InboxEvent.Delivered it && it.firstIndex() <= entry)
        .findFirst()
        .map(event -> new RewindSearch(event.block().ref().number(), 0))
        .orElse(new RewindSearch(page.first().ref().number(), entry));
  }
}
