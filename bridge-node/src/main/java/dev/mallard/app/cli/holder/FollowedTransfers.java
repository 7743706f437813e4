package dev.mallard.app.cli.holder;

import dev.mallard.family.Chains;
import dev.mallard.family.Family;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.transfer.SentTransfer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The transfers that {@code mallard transfer --follow} names, and their source. */
record FollowedTransfers(ChainDescriptor source, List<SentTransfer> transfers) {
  /** Asks each chain in turn. It reports that none has the reference only if all could be read. */
  static FollowedTransfers find(Chains chains, List<ChainDescriptor> sources, String reference)
      throws IOException {
    List<IOException> failures = new ArrayList<>();
    Set<String> advice = new LinkedHashSet<>();
    for (ChainDescriptor source : sources) {
      try {
        Lookup<List<SentTransfer>> sent = chains.open(source).history().transfers(reference);
        if (sent.found().isPresent()) {
          return new FollowedTransfers(source, sent.found().get());
        }
        sent.obstacle().ifPresent(advice::add);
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

  /** Returns whether a text has the form of a family's transaction ids, or of its tickets. */
  static boolean isReference(Family family, String text) {
    return text.matches("(?i)0x[0-9a-f]{64}")
        || family.notation().parseHash(text).isPresent()
        || (family.capabilities().hasLongAccounts() && text.matches("(?i)0x[0-9a-f]{40}"));
  }
}
