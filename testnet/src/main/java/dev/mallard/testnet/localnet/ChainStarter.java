package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Starts the chains of a network, side by side, and says what runs as soon as it does. */
final class ChainStarter {
  /** Finality of an EVM chain is twice as many blocks deep. */
  private static final int SLOTS_IN_AN_EPOCH = 1;

  private static final int ACCOUNTS = 12;

  private final NetworkPlan plan;
  private final LocalNetwork network;
  private final Progress progress;

  ChainStarter(NetworkPlan plan, LocalNetwork network, Progress progress) {
    this.plan = plan;
    this.network = network;
    this.progress = progress;
  }

  /** The chains, when all of them take transactions. */
  List<LocalChain> run() throws StartFailedException, IOException {
    List<Launcher> launchers = new ArrayList<>();
    for (int side = 0; side < plan.chains().size(); side++) {
      launchers.add(prepare(side));
    }
    progress.onStep(
        "starting chains "
            + IntStream.range(0, plan.chains().size())
                .mapToObj(side -> plan.id(side).toString())
                .collect(Collectors.joining(", ")));
    List<LocalChain> chains = new ArrayList<>();
    for (int side = 0; side < plan.chains().size(); side++) {
      LocalChain chain = launchers.get(side).launch();
      chains.add(chain);
      network.saveSide(
          side,
          new NetworkState.Side(chain.id().value(), chain.nodes(), Optional.empty(), List.of()));
    }
    for (LocalChain chain : chains) {
      chain.awaitUp();
    }
    return chains;
  }

  private interface Launcher {
    LocalChain launch() throws StartFailedException, IOException;
  }

  /** Builds a chain's programs, which may take minutes: no chain should run meanwhile. */
  private Launcher prepare(int side) throws StartFailedException, IOException {
    RsmId id = plan.id(side);
    LocalChain.OnStarted started = network::onStarted;
    return switch (plan.chains().get(side)) {
      case EVM -> () -> launchAnvil(id);
      case ETCD -> {
        Path etcd = EtcdChain.program(progress, started);
        yield () -> EtcdChain.launch(etcd, plan, side, started);
      }
      case COMETBFT -> {
        Path program = GoProgram.ofCheckout(CometChain.PROGRAM).ready(progress, started);
        yield () -> CometChain.launch(program, plan, side, started);
      }
      case ETH -> {
        EthPrograms programs = EthPrograms.ready(progress, started);
        yield () -> EthChain.launch(programs, id, plan.folder(), started);
      }
      case AVALANCHE -> {
        AvalanchePrograms programs = AvalanchePrograms.ready(progress, started);
        yield () -> AvalancheChain.launch(programs, id, plan.folder(), started);
      }
      case BFT -> {
        Path program = GoProgram.ofCheckout(BftChain.PROGRAM).ready(progress, started);
        yield () -> BftChain.launch(program, id, plan.stakes(side), plan.folder(), started);
      }
    };
  }

  private LocalChain launchAnvil(RsmId id) throws StartFailedException, IOException {
    return AnvilChain.launch(
        id,
        FreePorts.pick(1).getFirst(),
        SLOTS_IN_AN_EPOCH,
        ACCOUNTS,
        plan.folder().chains(),
        plan.folder().log("chain-" + id),
        network::onStarted);
  }
}
