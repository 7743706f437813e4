package dev.mallard.cli.audit;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainPairParameters;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.HaltReports;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.RouteBounds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code mallard audit} command, which checks that the bridge between two chains is solvent and
 * shows which accounts govern it.
 */
@Command(
    name = "audit",
    description = "Check that each token's escrow backs its wrapped supply, and show governance.",
    footer = {
      "",
      "Needs no key and no bridge node; it trusts the RPC in each file.",
      "A stream that a node of --node or --config reports as halted for a reorg is a mismatch.",
      "It compares the code of each EVM contract with Mallard's releases.",
      "It matches the payouts and refunds of the routes that the files list with the other chain's records.",
      "A missing rate limit, one that exposes a whole escrow, and escrow above the slashable stake, are warnings.",
      "Exits with 1 on a mismatch, and with 69 if a file or a chain cannot be read, or a check is unverified, as when it needs pruned blocks or a newer Mallard."
    })
public final class AuditCommand extends BaseCommand {
  @Mixin private ChainPairParameters files = new ChainPairParameters();

  @Option(
      names = "--coin-value",
      converter = Converters.Decimal.class,
      paramLabel = "N",
      description =
          "The value of one native token of the first chain in native tokens of the second, used to"
              + " compare escrow and stake (default: the ratio of the two chains' message prices).")
  private @Nullable BigDecimal coinValue;

  @Mixin private ShortfallOptions shortfalls = new ShortfallOptions();
  @Mixin private RouteBoundsOption routes = new RouteBoundsOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() {
    require(
        coinValue == null || coinValue.signum() > 0,
        "--coin-value " + coinValue + " must be greater than 0");
    RouteBounds bounds = routes.bounds();
    ConnectionAudit audit;
    try {
      audit = run(bounds);
    } catch (IOException unreadable) {
      err().println("mallard: nothing was audited: " + unreadable.getMessage());
      return ExitCode.UNAVAILABLE;
    } catch (OutOfMemoryError full) {
      // On an uncaught error the JVM would exit with 1, which scripts would take for a failed
      // audit.
      err()
          .println(
              "mallard: nothing was audited: the bridge's history needs a larger heap, such as MALLARD_JAVA_OPTIONS=-Xmx4g");
      return ExitCode.UNAVAILABLE;
    }
    return json.render(audit.report());
  }

  private ConnectionAudit run(RouteBounds bounds) throws IOException {
    List<ChainDescriptor> chains = files.descriptors(bridge);
    List<Acknowledgement> acknowledged = shortfalls.acknowledged(chains);
    Path folder = files.isEmpty() ? bridge.folder() : Path.of("");
    HaltReports halts = HaltReports.read(nodes, folder, chains.getFirst(), chains.getLast());
    Deployment first = openChains().openUnchecked(chains.getFirst());
    Deployment second = openChains().openUnchecked(chains.getLast());
    return ConnectionAudit.run(
        first, second, bounds, Optional.ofNullable(coinValue), acknowledged, halts);
  }
}
