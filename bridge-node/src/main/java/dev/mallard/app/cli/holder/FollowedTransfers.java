package dev.mallard.app.cli.holder;

import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.family.transfer.TransferClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The transfers that {@code mallard transfer --follow} names, and their source. */
record FollowedTransfers(ChainDescriptor source, List<SentTransfer> transfers) {
  /** Asks each chain in turn. It reports that none has the reference only if all could be read. */
  static FollowedTransfers find(List<ChainDescriptor> sources, String reference)
      throws IOException {
    List<IOException> failures = new ArrayList<>();
    Set<String> advice = new LinkedHashSet<>();
    for (ChainDescriptor source : sources) {
      try (TransferClient client = Families.of(source).transfers().open(source)) {
        // The advice may name the newest block, which the search must then have covered.
        advice.add(client.searchAdvice());
        Optional<List<SentTransfer>> found = client.find(reference);
        if (found.isPresent()) {
          return new FollowedTransfers(source, found.get());
        }
      } catch (IOException unreadable) {
        failures.add(unreadable);
      }
    }
    throw failures.isEmpty()
        ? new IOException(
            ("none of the known chains has mined transaction " + reference)
                + (": " + String.join("; ", advice)))
        : failures.getFirst();
  }
}
