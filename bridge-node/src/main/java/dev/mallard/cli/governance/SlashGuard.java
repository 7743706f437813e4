package dev.mallard.cli.governance;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.HaltReports;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.cli.governance.StreamOptions.Route;
import dev.mallard.cli.holder.AcceptOption;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/**
 * Keeps a command from slashing honest validators. After a reorg of finalized blocks, the chains
 * show their signatures exactly as they show a forgery. Only a node of their chain sees the reorg.
 */
final class SlashGuard extends CommandSupport {
  /** The {@code --accept} code with which the user accepts the risk of slashing honest signers. */
  private static final String REORG = "reorg";

  @Mixin private AcceptOption risks = new AcceptOption();
  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();

  AcceptOption risks() {
    return risks;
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
    if (risks.accepts(REORG)) {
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
              + (". If that node's report is false, add --accept " + REORG));
    }
    if (!halts.sources().contains(stream)) {
      List<String> lines = new ArrayList<>(halts.failures());
      lines.addFirst(
          ("no signer was slashed, because " + route.source().label() + " may have replaced")
              + " finalized blocks, which leaves the same evidence against honest validators. Name"
              + " a node of that chain that you trust and that was running at the time, with --node"
              + (" or --config. To slash without that check, add --accept " + REORG));
      throw new Refusal(String.join("\n  ", lines));
    }
  }
}
