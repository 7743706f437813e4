package dev.mallard.bridge.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.family.Chains;
import dev.mallard.family.Deployment;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.model.stream.StreamPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns a holder that an Inbox has accepted other entries than their source has sent. What the
 * holder's commands read from that Inbox may then belong to forged entries.
 */
public final class ForgeryWarnings {
  private ForgeryWarnings() {}

  /** Checks both streams between a message's chains, if their files are among the given ones. */
  public static List<String> about(MessageId id, Chains chains, List<ChainDescriptor> files) {
    return among(
        chains,
        files.stream()
            .filter(file ->
                file.id().equals(id.stream().source())
                    || file.id().equals(id.stream().destination()))
            .toList());
  }

  /** Checks all streams between the chains. A stream that cannot be read gives no warning. */
  public static List<String> among(Chains chains, List<ChainDescriptor> files) {
    List<String> warnings = new ArrayList<>();
    for (ChainDescriptor source : files) {
      for (ChainDescriptor destination : files) {
        if (!source.id().equals(destination.id()) && hasDiverged(chains, source, destination)) {
          warnings.add(describe(source.label(), destination.label()));
        }
      }
    }
    return warnings;
  }

  private static boolean hasDiverged(Chains chains, ChainDescriptor from, ChainDescriptor to) {
    try {
      // The Inbox is read first, so that an honest one cannot seem to be ahead.
      StreamPosition accepted = chains.open(to).inbox().stream(from.id()).accepted();
      if (accepted.count().signum() == 0) {
        return false;
      }
      Deployment source = chains.open(from);
      StreamPosition sent = source.outbox().stream(to.id());
      if (accepted.count().compareTo(sent.count()) >= 0) {
        return !accepted.equals(sent);
      }
      // Without a log index, finding an earlier entry takes a long search.
      return !Families.of(from).traits().capabilities().prunesEntries()
          && source
              .history()
              .positionAt(to.id(), accepted.count(), sent)
              .filter(genuine -> !genuine.equals(accepted))
              .isPresent();
    } catch (IOException unreadable) {
      // The command itself reports a chain that it needs and cannot read.
      return false;
    }
  }

  private static String describe(String source, String destination) {
    return (destination + " has accepted entries that the RPC of " + source + " does not show.")
        + " Unless that RPC is behind, they are forged. Then an outcome on "
        + (destination + " may be that of a forged copy, real messages from " + source)
        + (" wait for the recovery, and a delivery to " + source + " may pay the forgers a refund.")
        + " `mallard audit` checks the bridge";
  }
}
