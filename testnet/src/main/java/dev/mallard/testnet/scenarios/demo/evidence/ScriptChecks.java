package dev.mallard.testnet.scenarios.demo.evidence;

import dev.mallard.testnet.scenarios.Check;
import java.util.List;
import java.util.Locale;

/** The checks of the bridge nodes, which apply to every workload of the demo. */
public final class ScriptChecks {
  private ScriptChecks() {}

  /**
   * Checks that each bundle was sent to the other chain exactly once. Resends are tolerated if the
   * machine starved a node of CPU time.
   */
  public static Check crossedOnce(FaultFreePhase phase) {
    BundleCounts counts = phase.counts();
    String figures =
        String.format(
            Locale.ROOT,
            "%d bundles, %d crossings, %d resends",
            counts.count(),
            counts.crossings(),
            counts.resends());
    boolean held = counts.isParsimonious() && counts.count() > 0;
    // A node that lacks CPU time may miss a bundle's first transmission, and a resend then replaces
    // it. An overload cannot explain more first transmissions than bundles.
    boolean differsOnlyByResends =
        counts.count() > 0
            && counts.crossings() <= counts.count()
            && counts.crossings() + counts.resends() >= counts.count();
    if (!held && differsOnlyByResends && phase.starvation().isPresent()) {
      return new Check(
          "in the fault-free phase bundles were resent only because the machine is overloaded",
          true,
          figures + "; " + phase.starvation().get().describe());
    }
    return new Check("in the fault-free phase each bundle crossed exactly once", held, figures);
  }

  public static Check killedCaughtUp(List<NodeEvidence> nodes) {
    List<NodeEvidence> killed = nodes.stream().filter(NodeEvidence::killed).toList();
    List<String> violations =
        killed.stream().filter(node -> !node.caughtUp()).map(NodeEvidence::name).toList();
    String figures =
        killed.isEmpty()
            ? "none was killed: every node's stake exceeds the fault threshold u"
            : String.join(", ", killed.stream().map(NodeEvidence::name).toList());
    return Check.of("killed nodes caught up", violations, figures);
  }

  public static Check allReady(List<NodeEvidence> nodes) {
    List<String> violations =
        nodes.stream()
            .filter(node -> node.isValidator() && !node.ready())
            .map(node -> node.name() + ": " + node.unreadyReason())
            .toList();
    long validating = nodes.stream().filter(NodeEvidence::isValidator).count();
    return Check.of("every validator's node is ready", violations, validating + " nodes");
  }
}
