package dev.mallard.testnet.app;

import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.testnet.epochs.ValidatorClient;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard testnet stake}. */
@Command(
    name = "stake",
    description = {
      "Change a validator's stake, effective from the next epoch.",
      "A bond is never paid back in part: for less, the validator leaves and comes back, which takes a minute.",
      "On a BFT chain its operator delegates or undelegates."
    },
    mixinStandardHelpOptions = true)
final class StakeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(
      index = "0",
      paramLabel = "NODE",
      description = "Its name, as `./mallard testnet status` shows it.")
  private String node = "";

  @Parameters(
      index = "1",
      paramLabel = "AMOUNT",
      description = "In all, in the units of --stakes; 0 lets it leave.")
  private BigInteger amount = BigInteger.ZERO;

  @Override
  public Integer call() throws IOException {
    if (amount.signum() < 0) {
      throw new ParameterException(
          spec.commandLine(), "AMOUNT " + amount + " is below 0; write 0 to let the node leave");
    }
    LocalNetwork network = LocalNetwork.view(folder.folder()).requireContracts();
    NetworkState.Node changed = network.state().node(node);
    NetworkState.Side side =
        network.state().sides().stream()
            .filter(each -> each.nodes().contains(changed))
            .findFirst()
            .orElseThrow();
    PrintWriter out = spec.commandLine().getOut();
    try (ValidatorClient desk = new ValidatorClient(network.folder(), side)) {
      desk.change(changed, amount);
      EpochOutlook outlook = desk.outlook();
      out.println(
          node
              + (amount.signum() == 0 ? " leaves" : " has a stake of " + amount)
              + " from the epoch on that follows "
              + outlook.epoch()
              + " of chain "
              + side.chainId()
              + ".");
      out.println("See it:  ./mallard validator status" + folder.flag());
      out.flush();
    }
    return Exit.OK;
  }
}
