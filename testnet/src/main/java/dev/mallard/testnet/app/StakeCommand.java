package dev.mallard.testnet.app;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.epochs.ChainValidators;
import java.io.IOException;
import java.math.BigInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code mallard testnet stake}. */
@Command(
    name = "stake",
    description = {
      "Change a validator's stake, effective from the next epoch.",
      "A bond cannot be partly withdrawn: to lower its stake, the validator leaves and rejoins,"
          + " which takes a minute.",
      "On a BFT chain its operator delegates or undelegates. On Besu, 0 votes it out and 1 votes it in."
    })
final class StakeCommand extends DevCommand {
  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(
      index = "0",
      paramLabel = "NODE",
      description = "Node name, as `./mallard testnet status` shows it.")
  private String node = "";

  @Parameters(
      index = "1",
      paramLabel = "AMOUNT",
      description = "New total stake, in the units of --stakes; 0 makes the validator leave.")
  private BigInteger amount = BigInteger.ZERO;

  @Override
  public Integer call() throws IOException {
    require(
        amount.signum() >= 0,
        "AMOUNT " + amount + " is negative; use 0 to make the validator leave");
    LocalNetwork network = folder.network().requireContracts();
    NetworkState.Node changed = network.state().node(node);
    NetworkState.Side side =
        network.state().sides().stream()
            .filter(each -> each.nodes().contains(changed))
            .findFirst()
            .orElseThrow();
    try (ChainValidators validators = ChainValidators.open(network.folder(), side)) {
      validators.change(changed, amount);
      String change = amount.signum() == 0 ? " leaves" : " has a stake of " + amount;
      String epoch = validators.outlook().epoch() + " of chain " + side.chainId();
      return done(
          node + change + " after the end of epoch " + epoch + ".",
          "See it:  ./mallard validator status" + folder.flag());
    }
  }
}
