package dev.mallard.operations.evm.deploy;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.operations.evm.client.ChainClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Checks that a chain can run a bridge, before a command spends or bonds anything on it. */
public final class ChainPreflight {
  private ChainPreflight() {}

  /**
   * Tests through its RPC endpoint whether the chain can run a bridge, and reports any warnings.
   *
   * @throws IOException if the chain cannot be tested or cannot run a bridge
   */
  public static void require(ChainClient chain, Consumer<String> warnings) throws IOException {
    ProbeReport report = chain.probe();
    report
        .warnings()
        .forEach(warning ->
            warnings.accept("Warning, " + chainLabel(chain.chainId()) + ": " + warning + "."));
    List<String> problems = problems(report);
    if (!problems.isEmpty()) {
      throw new IOException(
          chainLabel(chain.chainId()) + ": " + String.join("; ", problems) + ". Nothing was sent");
    }
  }

  /** Returns the reasons why a bridge cannot run on the chain, each with its remedy. */
  public static List<String> problems(ProbeReport report) {
    List<String> problems = new ArrayList<>(report.problems());
    ChainCapacity.problem(report.profile().transactionGasMax()).ifPresent(problems::add);
    return problems;
  }
}
