package dev.mallard.app.cli;

import dev.mallard.evm.audit.Audit;
import dev.mallard.evm.audit.AuditReport;
import dev.mallard.evm.client.ChainFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard audit}: is the bridge between two chains solvent, and who can change that? */
@Command(
    name = "audit",
    description = "Check that each token's escrow backs its wrapped supply, and show governance.",
    footer = {
      "",
      "Needs no key and no bridge node; it trusts the RPC in each file.",
      "Exits with 1 on a mismatch, and with 69 if a file or a chain cannot be read."
    })
public final class AuditCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..2",
      paramLabel = "FILE",
      description = "The two chains, as `mallard deploy` described them; the same as --chain.")
  private List<Path> files = List.of();

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() {
    CommandLine command = spec.commandLine();
    AuditReport report;
    try {
      List<ChainFile> chains = chains();
      ChainFile first = chains.getFirst();
      ChainFile second = chains.getLast();
      if (first.id().equals(second.id())) {
        throw new ParameterException(
            command, "both files describe chain " + first.id() + ": give the other chain's too");
      }
      report = Audit.run(first, second);
    } catch (IOException unread) {
      command.getErr().println("mallard: nothing was audited: " + unread.getMessage());
      command.getErr().flush();
      return ExitCode.UNAVAILABLE;
    }
    AuditText.lines(report).forEach(json.text()::println);
    json.print(AuditJson.of(report));
    return report.mismatches().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private List<ChainFile> chains() throws IOException {
    Arguments typed = new Arguments(spec);
    if (files.isEmpty()) {
      List<ChainFile> found = bridge.chains();
      typed.require(found.size() == 2, "there are " + found.size() + " chains: name two files");
      return found;
    }
    typed.require(
        files.size() == 2 && !bridge.isChosen(), "name two files, or use only --chain or --dir");
    return List.of(ChainFile.read(files.getFirst()), ChainFile.read(files.getLast()));
  }
}
