package dev.mallard.app.cli.governance;

import dev.mallard.app.cli.CommandSupport;
import dev.mallard.app.cli.HaltReports;
import dev.mallard.app.cli.NodeUrlOptions;
import dev.mallard.app.cli.governance.StreamOptions.Route;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.audit.StreamFault;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Keeps a command from slashing honest validators. After a reorg of finalized blocks, the chains
 * show their signatures exactly as they show a forgery. Only a node of their chain sees the reorg.
 */
final class SlashGuard extends CommandSupport {
  @Option(
      names = "--accept",
      paramLabel = "CODE",
      description =
          "With `reorg`, slash although no node of the signers' chain rules out a reorg of finalized"
              + " blocks. The signers may then be honest.")
  private Set<Doubt> accepted = Set.of();

  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();

  /** The ways in which the signers of a false certificate can be honest. */
  enum Doubt {
    REORG;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  NodeUrlOptions nodes() {
    return nodes;
  }

  /**
   * Fails unless a node of the source responds, and no node reports a reorg there.
   *
   * @param folder where to look for nodes if no option selects any
   */
  void check(Route route, Path folder) throws IOException {
    if (accepted.contains(Doubt.REORG)) {
      return;
    }
    StreamId stream = new StreamId(route.source().id(), route.destination().id());
    HaltReports halts = HaltReports.read(nodes, folder, route.source(), route.destination());
    Optional<StreamFault> reorg =
        halts.reorgs().stream().filter(fault -> fault.stream().equals(stream)).findFirst();
    if (reorg.isPresent()) {
      throw new Refusal(
          ("no signer was slashed, because " + reorg.get().text() + ". Honest validators leave the")
              + (" same evidence after a reorg: see " + StreamFault.REORG_RUNBOOK)
              + (". If that node's report is false, add --accept " + Doubt.REORG));
    }
    if (!halts.sources().contains(stream)) {
      List<String> lines = new ArrayList<>(halts.failures());
      lines.addFirst(
          ("no signer was slashed, because " + route.source().label() + " may have replaced")
              + " finalized blocks, which leaves the same evidence against honest validators. Name"
              + " a node of that chain that you trust and that was running at the time, with --node"
              + (" or --config. To slash without that check, add --accept " + Doubt.REORG));
      throw new Refusal(String.join("\n  ", lines));
    }
  }
}
