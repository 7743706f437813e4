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
    Optional<Path> program = Optional.empty();
    if (plan.chains().contains(ChainFamily.BFT)) {
      program =
          Optional.of(GoProgram.ofCheckout(BftChain.PROGRAM).ready(progress, network::onStarted));
    }
    Optional<EthPrograms> ethereum = Optional.empty();
    if (plan.chains().contains(ChainFamily.ETH)) {
      ethereum = Optional.of(EthPrograms.ready(progress, network::onStarted));
    }
    Optional<AvalanchePrograms> avalanche = Optional.empty();
    if (plan.chains().contains(ChainFamily.AVALANCHE)) {
      avalanche = Optional.of(AvalanchePrograms.ready(progress, network::onStarted));
    }
    Optional<Path> etcd = Optional.empty();
    if (plan.chains().contains(ChainFamily.ETCD)) {
      etcd = Optional.of(EtcdChain.program(progress, network::onStarted));
    }
    progress.onStep(
        "starting chains "
            + IntStream.range(0, plan.chains().size())
                .mapToObj(side -> plan.id(side).toString())
                .collect(Collectors.joining(", ")));
    List<LocalChain> chains = new ArrayList<>();
    for (int side = 0; side < plan.chains().size(); side++) {
      LocalChain chain =
          switch (plan.chains().get(side)) {
            case EVM -> launchAnvil(plan.id(side));
            case ETCD -> EtcdChain.launch(etcd.orElseThrow(), plan, side, network::onStarted);
            case ETH ->
                EthChain.launch(
                    ethereum.orElseThrow(), plan.id(side), plan.folder(), network::onStarted);
            case AVALANCHE ->
                AvalancheChain.launch(
                    avalanche.orElseThrow(), plan.id(side), plan.folder(), network::onStarted);
            case BFT ->
                BftChain.launch(
                    program.orElseThrow(),
                    plan.id(side),
                    plan.stakes(side),
                    plan.folder(),
                    network::onStarted);
          };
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
