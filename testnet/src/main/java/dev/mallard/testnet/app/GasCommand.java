package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/**
 * A placeholder that lists {@code mallard gas} in the help. The launcher script runs the real
 * command, because measuring gas needs the Solidity toolchain.
 */
@Command(
    name = "gas",
    description =
        "Measure the gas cost of deliveries; --rpc URL names a test chain, and --json FILE writes JSON.")
final class GasCommand extends DevCommand {
  @Unmatched private List<String> ignored = new ArrayList<>();

  @Override
  public Integer call() {
    err()
        .println(
            "mallard gas is only available through the repository's launcher: run ./mallard gas");
    return ExitCode.FAILED;
  }
}
