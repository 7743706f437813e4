package dev.mallard.picsou.internal.bundle;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;

/** Ties a bundle's body to its header, which is what the certificate covers. Thread-safe. */
public interface BundleFormat {
  /**
   * Reads an untrusted body. Returns empty if it is malformed or not the header's. Otherwise
   * returns the entries that a replica must see, which include any validator set update.
   */
  Optional<List<OutboxEntry>> read(BundleHeader header, EncodedEntries body);

  /** Returns the format of a chain's bundles, whose entries form a hash chain ([OUT-1]). */
  static BundleFormat chained(Accumulator accumulator) {
    return (header, body) ->
        EntriesCodec.decode(body.encoded(), header.firstIndex(), header.entryCount())
            .filter(entries -> {
              Hash32 acc = header.accBefore();
              for (OutboxEntry entry : entries) {
                acc = accumulator.extend(header.stream(), acc, entry);
              }
              return acc.equals(header.accAfter());
            });
  }
}
