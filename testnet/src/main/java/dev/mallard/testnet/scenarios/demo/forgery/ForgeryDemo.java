package dev.mallard.testnet.scenarios.demo.forgery;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * A demo in which validators with over 2/3 of the second chain's stake forge a payout of the first
 * chain's whole escrow. A watcher pauses payouts, the first chain's validators vote to cancel the
 * payout that the rate limit has delayed, and the signers of the forgery are slashed.
 */
public final class ForgeryDemo {
  private static final BigInteger TOKEN = BigInteger.TEN.pow(18);
  private static final int DEPOSIT = 100;
  private static final BigInteger CAPACITY = TOKEN.multiply(BigInteger.valueOf(5));
  private static final BigInteger PER_SECOND =
      CAPACITY.divide(BigInteger.valueOf(Duration.ofDays(1).toSeconds()));
  private static final String NATIVE = BridgeAddress.ZERO.toHex();
  private static final int PAUSE_BLOCKS_MAX = 5;

  private final LocalNetwork network;
  private final DemoNetwork demo;
  private final ProgressView view;
  private final EvmDeployment origin;
  private final EvmDeployment source;
  private final ChainClient client;
  private final TokenBridge bridge;
  private final Path watcherFolder;
  private final Scorecard report = new Scorecard();
  private int proposals;

  private ForgeryDemo(LocalNetwork network, ProgressView view, Chains chains) throws IOException {
    this.network = network;
    this.view = view;
    this.demo = new DemoNetwork(network);
    this.origin = demo.open(chains, 0);
    this.source = demo.open(chains, 1);
    this.client = origin.chain().chain();
    this.bridge = origin.chain().bridge();
    this.watcherFolder = network.folder().node("watcher");
  }

  /** Runs the demo on a network of two anvil chains. */
  public static Report play(LocalNetwork network, ProgressView view) throws IOException {
    try (Chains chains = new Chains(Access.COMMAND)) {
      return new ForgeryDemo(network, view, chains).run();
    }
  }

  private Report run() throws IOException {
    try (WatcherProcess watcher = startWatcher()) {
      deposit();
      demo.await("the watcher's first audit", watcher::isUpToDate);
      BigInteger escrow = escrow();
      List<BridgeKey> forgers = demo.stopForgers(1);
      long forgedIn = forge(forgers, escrow);
      long pausedIn = awaitPause(watcher);

      view.onStep("the council cancels the forged payout");
      BigInteger payout = callView(bridge.delayedCount());
      decide("TokenBridge.cancel " + payout);
      demo.await(
          "the end of the watcher's alert about payouts",
          () -> watcher.lacksAlert("forged_payouts"));
      slash(forgers);
      checkLoss(escrow, payout, timeOf(pausedIn).subtract(timeOf(forgedIn)));
      return report;
    }
  }

  private WatcherProcess startWatcher() throws IOException {
    view.onStep("starting `mallard watch` with the guardian's key");
    ValidatorKeys.ofTestAccount(0).save(Files.createDirectories(watcherFolder), new SecureRandom());
    return WatcherProcess.start(
        watcherFolder,
        demo.chainFiles(),
        List.of(
            "--dir=" + network.folder().root(),
            "--key=" + watcherFolder.resolve(ValidatorKeys.KEYSTORE),
            "--pause-unchecked=never",
            "--clock-margin=5"),
        command -> network.launch("watcher", command));
  }

  private void deposit() throws IOException {
    view.onStep(
        "the council of " + origin.label() + " limits payouts to " + amount(CAPACITY) + " a day");
    decide(
        "TokenBridge.setLimit " + NATIVE + " " + source.id() + " " + CAPACITY + " " + PER_SECOND);
    view.onStep(
        "a holder transfers "
            + amount(TOKEN.multiply(BigInteger.valueOf(DEPOSIT)))
            + " to "
            + source.label());
    demo.mallard(
        "transfer --wait --amount " + DEPOSIT + " --from " + origin.id(),
        network.folder().userKey());
    demo.await(
        "the transfer's receipt",
        () ->
            origin.inbox().stream(source.id())
                .accepted()
                .equals(source.outbox().stream(origin.id())));
  }

  /**
   * Delivers two forged payouts that add up to the escrow. The first is as much as the rate limit
   * pays without a delay. Returns the number of the delivery's block.
   */
  private long forge(List<BridgeKey> forgers, BigInteger escrow) throws IOException {
    view.onStep(
        "over two thirds of the stake of "
            + source.label()
            + " forge a payout of the whole escrow, "
            + amount(escrow));
    String call =
        new ForgedDelivery(source, origin, forgers)
            .callData(List.of(CAPACITY, escrow.subtract(CAPACITY)));
    var receipt =
        client.transact(
            Wallet.open(client, NetworkPlan.USER),
            origin.file().inbox().toHex(),
            BigInteger.ZERO,
            call);
    report.check("the forgery claimed the whole escrow", escrow().signum() == 0, amount(escrow));
    return receipt.getBlockNumber().longValueExact();
  }

  private long awaitPause(WatcherProcess watcher) throws IOException {
    demo.await("the watcher's pause", this::isPaused);
    demo.await(
        "the watcher's alert about payouts", () -> watcher.alert("forged_payouts").isPresent());
    view.onStep("the watcher has paused payouts: " + watcher.alert("forgery").orElse(""));
    long pausedIn =
        origin
            .chain()
            .events(BridgeAddress.fromHex(bridge.getContractAddress()), TokenBridge.PAUSED_EVENT)
            .all()
            .getFirst()
            .getBlockNumber()
            .longValueExact();
    try (var files = Files.newDirectoryStream(watcherFolder.resolve("data"), "evidence-*.json")) {
      long provenIn =
          JsonMapper.shared()
              .readTree(Files.readString(files.iterator().next()))
              .at("/proof/block")
              .asLong();
      report.figure("from the proof to the pause", (double) (pausedIn - provenIn), "blocks");
      report.check(
          "the watcher paused within " + PAUSE_BLOCKS_MAX + " blocks of its proof",
          pausedIn > provenIn && pausedIn - provenIn <= PAUSE_BLOCKS_MAX,
          "proof at block " + provenIn + ", pause in block " + pausedIn);
    }
    return pausedIn;
  }

  private void slash(List<BridgeKey> forgers) throws IOException {
    report.check(
        "the watcher slashed no validator", slashed().isEmpty(), "it only names the command");
    view.onStep("the holder runs `mallard recover report`");
    demo.mallard("recover report --from " + source.id(), network.folder().userKey());
    Set<BridgeAddress> slashed = slashed();
    report.check(
        "the report slashed exactly the signers",
        slashed.equals(forgers.stream().map(BridgeKey::address).collect(Collectors.toSet())),
        slashed.size() + " of " + demo.nodes(source).size() + " validators");
  }

  private Set<BridgeAddress> slashed() throws IOException {
    Set<BridgeAddress> keys = new HashSet<>();
    for (NetworkState.Node node : demo.nodes(source)) {
      if (callView(source.chain().registry().isSlashed(node.key()))) {
        keys.add(BridgeAddress.fromHex(node.key()));
      }
    }
    return keys;
  }

  private void checkLoss(BigInteger escrow, BigInteger payout, BigInteger seconds)
      throws IOException {
    view.onStep("eight days pass, the pause ends, and the forgers try to release their payout");
    client.node().order("evm_increaseTime", Duration.ofDays(8).toSeconds());
    demo.await("the end of the pause", () -> !isPaused());
    Optional<String> refusal =
        client.revertReason(
            ForgedDelivery.THIEF.toHex(),
            bridge.getContractAddress(),
            bridge.release(payout).encodeFunctionCall());
    report.check(
        "the cancelled payout cannot be released", refusal.isPresent(), refusal.orElse("it can"));
    BigInteger loss = client.balance(ForgedDelivery.THIEF.toHex());
    BigInteger bound = CAPACITY.add(PER_SECOND.multiply(seconds)).shiftLeft(1);
    report.figure("from the forgery to the pause", seconds.doubleValue(), "s");
    report.check(
        "the loss is within the limit's bound",
        loss.compareTo(bound) <= 0,
        amount(loss) + " of at most " + amount(bound));
    report.check("the rest is back in escrow", escrow().add(loss).equals(escrow), amount(escrow()));
  }

  /**
   * Has the validators of the token's origin chain propose, approve and execute an administrative
   * call through their voting contract, the council.
   */
  private void decide(String call) throws IOException {
    String at = " --at " + origin.id();
    int number = ++proposals;
    String command = "council propose " + call + at;
    for (NetworkState.Node node : demo.twoThirds(origin.id().value())) {
      demo.mallard(command, network.folder().node(node.name()).resolve(ValidatorKeys.KEYSTORE));
      command = "council approve " + number + at;
    }
    CouncilClient council = CouncilClient.open(origin.chain());
    demo.await(
        "the execution of proposal " + number,
        () -> {
          if (council.executedCall(number).isEmpty()) {
            demo.mallard("council approve " + number + at, network.folder().userKey());
          }
          return council.executedCall(number).isPresent();
        });
  }

  private boolean isPaused() throws IOException {
    return callView(bridge.isPaused(source.chain().number()));
  }

  private BigInteger escrow() throws IOException {
    return origin.tokenBridge().escrowed(BridgeAddress.ZERO, source.id());
  }

  private BigInteger timeOf(long block) throws IOException {
    return BigInteger.valueOf(client.timeOf(block));
  }

  private String amount(BigInteger wei) {
    return origin.file().currency().balance(wei);
  }
}
