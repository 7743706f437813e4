package dev.mallard.testnet.harness;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.deploy.AppDeployment;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Sets up a network's Algorand chains as {@code mallard deploy} does, and then runs {@code
 * validator join} and {@code connect}.
 */
public final class AlgorandSetup {
  /** The ALGO that a bridge node gets for its transactions. */
  public static final long NODE_FUNDS = 10_000;

  /**
   * The number of Algorand rounds for which nodes try to execute an accepted message. It is small,
   * because a message whose recipient aborts is recorded as failed only after these rounds.
   */
  private static final long WINDOW_ROUNDS = 20;

  private static final long ASSET_TOTAL = 1_000_000_000_000L;
  private static final long ASSET_DECIMALS = 6;
  private static final BigDecimal ALGO_PER_ETHER = BigDecimal.valueOf(10_000);

  private final LocalNetwork network;
  private final NetworkFolder folder;
  private final Progress progress;

  AlgorandSetup(LocalNetwork network, Progress progress) {
    this.network = network;
    this.folder = network.folder();
    this.progress = progress;
  }

  /** Deploys the applications, and writes the chain files. */
  void deploy(Duration notice) throws IOException {
    List<Side> sides = network.state().sides();
    Parallel.forEach(
        algorandSides(),
        side -> network.saveSide(sides.indexOf(side), side.withApplications(deploy(side, notice))));
  }

  private NetworkState.Applications deploy(Side side, Duration notice) throws IOException {
    progress.onStep("deploying the applications on chain " + side.chainId());
    AppSettings settings =
        new AppSettings(
            side.id(),
            AlgodChain.testAccount(0).address(),
            notice.toSeconds(),
            WINDOW_ROUNDS,
            rules());
    Path path = folder.chainFile(side.chainId());
    AlgorandChainFile file =
        AppDeployment.run(
            AlgodChain.urlWithToken(side.chainNodeOf(0)),
            new UnrecordedKey(ValidatorKeys.ofTestAccount(0).bridge()),
            settings,
            path);
    file.with(ChainFamily.listing(side.chainId()))
        .withTokens(List.of(createAsset(side)))
        .write(path);
    BridgeApps apps = file.apps();
    return new NetworkState.Applications(
        apps.outbox().id(), apps.inbox().id(), apps.registry().id(), file.deploymentBlock());
  }

  /**
   * Creates a test asset that has no manager, reserve, freeze or clawback account. The test user
   * holds its whole supply.
   */
  private static BridgeAddress createAsset(Side side) throws IOException {
    MsgpackMap params =
        MsgpackMap.EMPTY
            .with("t", ASSET_TOTAL)
            .with("dc", ASSET_DECIMALS)
            .with("un", "T" + side.chainId())
            .with("an", "Token of " + side.chainId());
    Signer user = AlgodChain.testAccount(NetworkPlan.USER);
    Transaction creation =
        Transaction.ofFields(user, MsgpackMap.EMPTY.with("type", "acfg").with("apar", params));
    GroupPlanner planner = new GroupPlanner(AlgodChain.client(side.chainNodeOf(0)), user);
    return ShortAddresses.ofApplication(
        planner.execute(List.of(creation)).getFirst().createdAsset());
  }

  /** Returns rules that let validators change at once, like those of the network's EVM chains. */
  private static RegistryRules rules() {
    return new RegistryRules(
        /* bondMin= */ AlgodChain.ALGO,
        /* validatorsMax= */ 100,
        /* epochSecondsMin= */ 10,
        /* epochSecondsMax= */ Duration.ofDays(1).toSeconds(),
        /* tableSeconds= */ Duration.ofDays(30).toSeconds(),
        /* evidenceSeconds= */ 10,
        /* growthSeconds= */ 0,
        /* stakeFloor= */ 1);
  }

  /** Bonds the validators' stakes, and connects the two chains. The nodes' folders must exist. */
  void connect() throws IOException {
    progress.onStep("bonding the stakes of Algorand's validators");
    Parallel.forEach(
        algorandSides().stream().flatMap(side -> side.nodes().stream()).toList(),
        node ->
            AdminCommands.run(
                folder,
                "validator",
                "join",
                "--config=" + node.config(),
                "--bond=" + node.stake(),
                "--fund=" + NODE_FUNDS));
    progress.onStep("connecting the chains");
    Side algorand = algorandSides().getLast();
    Side other = network.state().others(algorand).getFirst();
    AdminCommands.connect(
        folder,
        List.of(folder.chainFile(other.chainId()), folder.chainFile(algorand.chainId())),
        "--no-limit",
        "--coin-value=" + (other.isAlgorand() ? BigDecimal.ONE : ALGO_PER_ETHER));
  }

  private List<Side> algorandSides() {
    return network.state().sides().stream().filter(Side::isAlgorand).toList();
  }
}
