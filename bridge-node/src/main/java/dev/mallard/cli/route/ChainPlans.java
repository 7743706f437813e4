package dev.mallard.cli.route;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Executes plans on several chains. */
final class ChainPlans {
  private ChainPlans() {}

  /**
   * Executes the plans, and returns the exit code. With {@code --export}, one run writes the file
   * of every chain, so that a Safe's owners can sign them together.
   */
  static int execute(TransactionOptions options, List<Plan> plans) throws IOException {
    if (!options.isExporting() || options.isDryRun()) {
      return ExitCode.of(options.executor().execute(plans));
    }
    int code = ExitCode.OK;
    for (Plan plan : plans) {
      Execution end = options.executor().execute(plan);
      if (end instanceof Execution.Declined) {
        return ExitCode.FAILED;
      }
      code = Math.max(code, ExitCode.of(end));
    }
    return code;
  }

  /**
   * Tells the user which other holders of a role must finish the set-up on which chains, and marks
   * the command as unfinished.
   */
  static void leaveTo(
      String role, Map<BridgeAddress, List<RsmId>> holders, TransactionOptions options) {
    holders.forEach((holder, chains) -> {
      options.println(describeTurn(role, holder, chains));
      options.markUnfinished();
    });
  }

  private static String describeTurn(String role, BridgeAddress holder, List<RsmId> chains) {
    String account = Eip55.checksummed(holder);
    return ("Next: the " + role + " " + account + " must finish the set-up on ")
        + chains.stream().map(ChainNames::chainLabel).collect(Collectors.joining(", "))
        + (". Repeat this command with its --key or, for a Safe, with --export FOLDER --account "
            + account
            + ".");
  }
}
