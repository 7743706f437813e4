package dev.mallard.node;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.StoredEntries;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;

/** Gives a connector the entries of the incoming bundles in the node's journal. */
record JournalEntries(Journal journal) implements StoredEntries {
  @Override
  public List<OutboxEntry> read(StreamId incoming, long sequence) throws IOException {
    return journal
        .readInbound(incoming, sequence)
        .flatMap(bundle ->
            EntriesCodec.decode(
                bundle.body().encoded(),
                bundle.header().firstIndex(),
                bundle.header().entryCount()))
        .orElse(List.of());
  }
}
