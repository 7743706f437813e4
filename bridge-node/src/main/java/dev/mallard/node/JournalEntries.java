package dev.mallard.node;

import dev.mallard.bundle.EntriesCodec;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.StoredEntries;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.Journal;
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
