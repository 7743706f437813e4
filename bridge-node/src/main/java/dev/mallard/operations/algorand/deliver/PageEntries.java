package dev.mallard.operations.algorand.deliver;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.operations.flow.deliver.BundleFetch;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The entries that wait for execution in one {@link Page} of the Inbox. An untrusted bridge node
 * has supplied them, and they were checked against the Inbox's state.
 *
 * @param hashes the page's entry hashes, which prove these entries to the Inbox; empty while the
 *     page is not full
 */
record PageEntries(List<OutboxEntry> entries, Bytes hashes) {
  /**
   * Fetches and verifies the entries that the Inbox has accepted into a page since it created the
   * page, up to entry {@code count}.
   */
  static PageEntries fetch(BundleSource node, StreamId stream, Page page, long count, Hash32 acc)
      throws IOException {
    long base = page.base().count();
    MessageId last = new MessageId(stream, Math.min(count, page.lastIndex()));
    List<OutboxEntry> fetched = new ArrayList<>();
    long sequence = page.base().sequence();
    while (base + fetched.size() < last.index()) {
      Delivery delivery =
          new BundleFetch(node, last, base + fetched.size(), sequence, (_, _) -> true).delivery();
      fetched.addAll(delivery.entries());
      sequence = delivery.sequence();
    }
    return verify(stream, page, fetched.subList(0, Math.toIntExact(last.index() - base)), acc);
  }

  /**
   * Verifies the entries that the Inbox has accepted into a {@link Page} since creating it, against
   * the page's digest. A page that is not full has no digest, so hashing its entries must instead
   * give the Inbox's accumulator.
   */
  static PageEntries verify(StreamId stream, Page page, List<OutboxEntry> entries, Hash32 acc)
      throws IOException {
    List<Hash32> hashed =
        entries.stream().map(entry -> new KeccakAccumulator().entryHash(stream, entry)).toList();
    Hash32 reached = page.base().acc();
    for (Hash32 hash : hashed) {
      reached = KeccakAccumulator.extend(reached, hash);
    }
    boolean isFull = entries.getLast().index() == page.lastIndex();
    Bytes hashes =
        isFull
            ? page.hashes(index -> hashed.get(Math.toIntExact(index - page.base().count() - 1)))
            : Bytes.EMPTY;
    if (!(isFull
        ? PayloadHash.SHA_256.digest(hashes).equals(page.digest())
        : reached.equals(acc))) {
      throw new IOException("serves other entries than the Inbox has accepted");
    }
    return new PageEntries(
        entries.stream().filter(entry -> page.due(entry.index()) != 0).toList(), hashes);
  }
}
