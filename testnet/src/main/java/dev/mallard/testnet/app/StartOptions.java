package dev.mallard.testnet.app;

import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.StakeSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code --chains}, {@code --stakes} and {@code --members} options of commands that start a
 * network.
 */
final class StartOptions {
  @Option(
      names = "--chains",
      paramLabel = "KIND,KIND[,KIND]",
      defaultValue = ChainFamily.DEFAULT,
      description = {
        "Kind of each chain, as in evm,evm,evm or bft,evm; a single kind means two such chains"
            + " (default: ${DEFAULT-VALUE}). Each is connected to every other one.",
        "evm: anvil, one process. bft: proof of stake with CometBFT and an EVM, a chain node for"
            + " each validator; built from Go sources on first use.",
        "eth: Ethereum's proof of stake with geth and Lodestar; built and installed on first use.",
        "avalanche: an Avalanche L1 of four validators with avalanchego and subnet-evm; built on"
            + " first use.",
        "besu: four Besu nodes with QBFT, whose validators are the bridge's. Needs besu on the PATH.",
        "etcd: a cluster without contracts, as etcd,etcd or etcd,evm; built on first use.",
        "cometbft: CometBFT without contracts, as cometbft,evm; built on first use.",
        "algorand: four algod nodes, with one other chain: algorand, eth or evm. Needs algod and goal on the PATH."
      })
  private String chains = ChainFamily.DEFAULT;

  @Option(
      names = "--stakes",
      paramLabel = "A,B,.../C,D,...",
      description =
          "Stakes of each chain's validators, one node process each; 1 to 19 per chain, 1 to 10 on"
              + " bft and cometbft (default: 40,30,20,10/25,25,25,25, and 40,30,30 for further"
              + " chains). A besu chain always has 1,1,1,1.")
  private @Nullable String stakes;

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "Members per etcd cluster: 3 (default) or 5; testnet up also takes 1.")
  private @Nullable Integer members;

  void setChains(String kinds) {
    chains = kinds;
  }

  /**
   * Returns the specification of the network to start: its folder, chains and validators.
   *
   * @throws IllegalArgumentException if the options are malformed or do not fit together
   */
  NetworkPlan plan(NetworkFolder folder) {
    List<ChainFamily> families = ChainFamily.parse(chains);
    if (families.contains(ChainFamily.ETCD)) {
      if (stakes != null) {
        throw new IllegalArgumentException(
            "--stakes is for networks of EVM chains: omit it with etcd");
      }
      return NetworkPlan.ofMembers(folder, families, members == null ? 3 : members);
    }
    if (members != null) {
      throw new IllegalArgumentException("--members is for etcd; other chains take --stakes");
    }
    String stakeSpec = stakes == null ? StakeSpec.defaults(families) : stakes;
    return new NetworkPlan(folder, StakeSpec.parse(stakeSpec, families), families);
  }
}
