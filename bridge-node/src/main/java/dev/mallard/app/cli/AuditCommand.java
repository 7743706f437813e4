package dev.mallard.app.cli;

import dev.mallard.evm.audit.Audit;
import dev.mallard.evm.audit.AuditReport;
import dev.mallard.evm.client.ChainFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard audit}: is the bridge between two chains solvent, and who can change that? */
@Command(
    name = "audit",
    description = "Check that each token's escrow backs its wrapped supply, and show governance.",
    footer = {
      "",
      "Needs no key and no bridge node; it trusts the RPC in each file.",
      "Exits with 1 on a mismatch, and with 69 if a file or a chain cannot be read."
    })
public final class AuditCommand extends BaseCommand {

  @Parameters(
      arity = "0..2",
      paramLabel = "FILE",
      description = "The two chains, as `mallard deploy` described them; the same as --chain.")
  private List<Path> files = List.of();

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() {

    AuditReport report;
    try {
      List<ChainFile> chains = chains();
      ChainFile first = chains.getFirst();
      ChainFile second = chains.getLast();
      require(
          !first.id().equals(second.id()),
          "both files describe chain " + first.id() + ": give the other chain's too");
      report = Audit.run(first, second);
    } catch (IOException unread) {
      err().println("mallard: nothing was audited: " + unread.getMessage());
      return ExitCode.UNAVAILABLE;
    }
    AuditText.lines(report).forEach(json::printText);
    json.print(AuditJson.of(report));
    return report.mismatches().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private List<ChainFile> chains() throws IOException {
    if (files.isEmpty()) {
      List<ChainFile> found = bridge.chains();
      require(found.size() == 2, "there are " + found.size() + " chains: name two files");
      return found;
    }
    require(
        files.size() == 2 && !bridge.isChosen(), "name two files, or use only --chain or --dir");
    return List.of(ChainFile.read(files.getFirst()), ChainFile.read(files.getLast()));
  }
}
