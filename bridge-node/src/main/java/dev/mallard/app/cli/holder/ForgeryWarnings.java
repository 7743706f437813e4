package dev.mallard.app.cli.holder;

import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.audit.StreamFault;
import dev.mallard.bridge.flow.audit.StreamCheck;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns a holder that an Inbox has executed other entries than their source has sent. What the
 * holder's commands read from that Inbox may then belong to forged entries.
 */
final class ForgeryWarnings {
  /** Shorter than a transfer's timeout, because these warnings stop no command. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private ForgeryWarnings() {}

  /** Checks both streams between a message's chains, if their files are among the given ones. */
  static List<String> about(MessageId id, Chains chains, List<ChainDescriptor> files)
      throws InterruptedIOException {
    return among(
        chains,
        files.stream()
            .filter(file ->
                file.id().equals(id.stream().source())
                    || file.id().equals(id.stream().destination()))
            .toList());
  }

  /** Checks all streams between the chains, and names each one that could not be checked. */
  static List<String> among(Chains chains, List<ChainDescriptor> files)
      throws InterruptedIOException {
    List<String> warnings = new ArrayList<>();
    TimedChecks checks = new TimedChecks(TIMEOUT, warnings::add);
    List<TimedChecks.Running<String>> running = new ArrayList<>();
    for (ChainDescriptor from : files) {
      for (ChainDescriptor to : files) {
        if (!from.id().equals(to.id())) {
          running.add(
              checks.start(
                  new StreamId(from.id(), to.id()),
                  "forged entries",
                  () ->
                      StreamCheck.compareEntries(chains.open(from), chains.open(to))
                          .map(fault -> describe(fault, from.label(), to.label()))));
        }
      }
    }
    for (TimedChecks.Running<String> check : running) {
      checks.await(check).ifPresent(warnings::add);
    }
    return warnings;
  }

  private static String describe(StreamFault fault, String source, String destination) {
    return (fault.text() + ". After a forgery, an outcome on " + destination)
        + (" may be that of a forged copy, real messages from " + source + " are held up,")
        + (" and a delivery to " + source + " may pay the forgers a refund.")
        + " `mallard audit` checks the bridge";
  }
}
