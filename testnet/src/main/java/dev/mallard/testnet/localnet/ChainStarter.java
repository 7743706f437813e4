package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.chain.AlgodChain;
import dev.mallard.testnet.localnet.chain.AnvilChain;
import dev.mallard.testnet.localnet.chain.AvalancheChain;
import dev.mallard.testnet.localnet.chain.BesuChain;
import dev.mallard.testnet.localnet.chain.BftChain;
import dev.mallard.testnet.localnet.chain.CometChain;
import dev.mallard.testnet.localnet.chain.EtcdChain;
import dev.mallard.testnet.localnet.chain.EthChain;
import dev.mallard.testnet.localnet.chain.LocalChain;
import dev.mallard.testnet.localnet.process.OnStarted;
import dev.mallard.testnet.localnet.process.Progress;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import dev.mallard.testnet.localnet.state.NetworkPlan;
import dev.mallard.testnet.localnet.state.NetworkState.Side;
import dev.mallard.testnet.localnet.toolchain.AvalanchePrograms;
import dev.mallard.testnet.localnet.toolchain.EthPrograms;
import dev.mallard.testnet.localnet.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Starts the chains of a network. It launches them one after another, records each one's processes
 * in the network's state, and only then waits for all of them to come up.
 */
record ChainStarter(NetworkPlan plan, LocalNetwork network, Progress progress) {
  /**
   * The number of blocks per anvil epoch. Anvil reports a block as finalized two such epochs later.
   */
  private static final int SLOTS_IN_AN_EPOCH = 1;

  private static final int ACCOUNTS = 12;

  /** Starts the chains, and returns them once all are up. */
  List<LocalChain> run() throws IOException {
    List<LocalChain> chains = new ArrayList<>();
    for (int side = 0; side < plan.chains().size(); side++) {
      chains.add(prepare(side));
    }
    List<String> ids = chains.stream().map(chain -> chain.id().toString()).toList();
    progress.onStep("starting chains " + String.join(", ", ids));
    for (LocalChain chain : chains) {
      chain.launch();
      Side side = new Side(chain.id().value(), chain.nodes(), Optional.empty(), List.of());
      network.saveSide(chains.indexOf(chain), side);
    }
    for (LocalChain chain : chains) {
      chain.awaitUp();
    }
    return chains;
  }

  /**
   * Compiles a chain's node software if necessary, and returns the chain without launching it.
   * Compiling may take minutes, so all chains are prepared before any is launched.
   */
  private LocalChain prepare(int side) throws IOException {
    RsmId id = plan.id(side);
    List<BigInteger> stakes = plan.stakes(side);
    NetworkFolder folder = plan.folder();
    OnStarted started = network::onStarted;
    return switch (plan.chains().get(side)) {
      case EVM ->
          new AnvilChain(
              id, /* port= */ 0, SLOTS_IN_AN_EPOCH, ACCOUNTS, plan.isPruned(), folder, started);
      case BFT -> new BftChain(built(BftChain.PROGRAM), id, stakes, folder, started);
      case BESU -> new BesuChain(id, stakes.size(), folder, started);
      case COMETBFT -> new CometChain(built(CometChain.PROGRAM), id, stakes, folder, started);
      case ETCD ->
          new EtcdChain(built(EtcdChain.PROGRAM), id, stakes.size(), login(), folder, started);
      case ALGORAND -> new AlgodChain(id, plan.isShortLived(), folder, started);
      case ETH -> new EthChain(EthPrograms.ensureBuilt(progress, started), id, folder, started);
      case AVALANCHE ->
          new AvalancheChain(AvalanchePrograms.ensureBuilt(progress, started), id, folder, started);
    };
  }

  private Path built(GoProgram.Recipe recipe) throws IOException {
    return GoProgram.ofCheckout(recipe).ensureBuilt(progress, network::onStarted);
  }

  private Optional<String> login() {
    return plan.ledgers().hasLogin()
        ? Optional.of("root:" + Long.toHexString(new SecureRandom().nextLong()))
        : Optional.empty();
  }
}
