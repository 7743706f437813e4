package dev.mallard.testnet.scenarios.demo.forgery;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A demo of a token route, the contracts with which an issuer moves its own token between chains. A
 * holder who has gas only on the first of three chains sends tokens around all three. Then the
 * second chain's validators forge a transfer. It is never paid, because the route's verifier, a
 * watcher that checks each transfer on its source, does not confirm it.
 */
public final class RouteDemo {
  /**
   * The setting that lets bridge nodes send the transactions that release delayed payouts. A new
   * holder has no gas to send them itself.
   */
  public static final String NODE_SETTINGS = "[routine]\nrelease-budget = 1\n";

  private static final int CHAINS = 3;
  private static final int ISSUER = 0;
  private static final int VERIFIER = 2;

  /**
   * The number of whole tokens that the holder sends around the chains. {@link #DEPOSIT} more are
   * moved to the second chain, so that the forgery has locked tokens to aim at.
   */
  private static final int AMOUNT = 25;

  private static final int DEPOSIT = 1_000;

  private final DemoNetwork demo;
  private final LocalNetwork network;
  private final ProgressView view;
  private final Scorecard report = new Scorecard();
  private final ValidatorKeys holder = ValidatorKeys.generate(new SecureRandom());
  private final List<End> ends = new ArrayList<>();

  /** The token route's contract and its token on one chain. */
  private record End(
      EvmDeployment chain, RouteContract route, BridgeAddress token, TokenMetadata unit) {
    BigInteger balance(BridgeAddress account) throws IOException {
      return chain.chain().balance(token, account);
    }

    BigInteger units(int tokens) {
      return BigInteger.TEN.pow(unit.decimals().orElseThrow()).multiply(BigInteger.valueOf(tokens));
    }
  }

  private RouteDemo(LocalNetwork network, ProgressView view) {
    this.demo = new DemoNetwork(network);
    this.network = network;
    this.view = view;
  }

  /** Runs the demo on a network of three chains, of which the first is anvil. */
  public static Report play(LocalNetwork network, ProgressView view) throws IOException {
    return new RouteDemo(network, view).run();
  }

  private Report run() throws IOException {
    deploy();
    try (Chains chains = new Chains(Access.COMMAND);
        WatcherProcess verifier = startVerifier()) {
      for (int side = 0; side < CHAINS; side++) {
        EvmDeployment chain = demo.open(chains, side);
        RouteContract route = RouteContract.listed(chain.chain()).getFirst();
        BridgeAddress token = route.custody().orElseThrow().token();
        ends.add(new End(chain, route, token, chain.tokenBridge().metadata(token)));
      }
      goAround();
      forge(verifier);
      return report;
    }
  }

  private void deploy() throws IOException {
    Path issuer = keyFile("issuer", ValidatorKeys.ofTestAccount(ISSUER));
    BridgeAddress token =
        ChainFile.read(network.folder().chainFile(demo.id(0))).tokens().getFirst();
    view.onStep("an issuer deploys a route for its token, with a verifier and a limit of zero");
    demo.mallard(
        ("route deploy --lock " + demo.id(0) + "=" + token.toHex())
            + (" --new " + demo.id(1) + "=6 --new " + demo.id(2))
            + " --limit 0 --allow-unverified --verifier "
            + Eip55.checksummed(ValidatorKeys.ofTestAccount(VERIFIER).bridge().address()),
        issuer);
    view.onStep("a sponsor sells gas for the second and the third chain");
    for (int to = 1; to < CHAINS; to++) {
      demo.mallard(
          ("gas-pool deploy --from " + demo.id(to - 1) + " --to " + demo.id(to))
              + " --rate 1.1 --purchase-max 0.1 --daily-max 1 --fund 1",
          issuer);
    }
    view.onStep("the validators reload their nodes, which now list the route and the pools");
    for (NetworkState.Side side : network.state().sides()) {
      for (NetworkState.Node node : side.nodes()) {
        CommandResult.mallard(
                "reload", "--config", network.folder().node(node.name()).resolve("node.toml"))
            .orThrow();
      }
    }
  }

  private WatcherProcess startVerifier() throws IOException {
    view.onStep("starting `mallard watch` with the verifier's key");
    return WatcherProcess.start(
        network.folder().node("verifier"),
        demo.chainFiles(),
        List.of(
            "--dir=" + network.folder().root(),
            "--key=" + keyFile("verifier", ValidatorKeys.ofTestAccount(VERIFIER)),
            "--clock-margin=5"),
        command -> network.launch("verifier", command));
  }

  private Path keyFile(String name, ValidatorKeys keys) throws IOException {
    Path folder = Files.createDirectories(network.folder().node(name));
    keys.save(folder, new SecureRandom());
    return folder.resolve(ValidatorKeys.KEYSTORE);
  }

  private void goAround() throws IOException {
    End first = ends.getFirst();
    BridgeAddress account = holder.bridge().address();
    ChainClient client = first.chain().chain().chain();
    Wallet user = Wallet.open(client, NetworkPlan.USER);
    var token = first.chain().chain().token(first.token());
    var _ = user.send(token, BigInteger.ZERO, token.transfer(account.toHex(), first.units(AMOUNT)));
    var _ = client.transact(user, account.toHex(), BigInteger.TEN.pow(18), "0x");
    for (End later : ends.subList(1, CHAINS)) {
      BigInteger gas = later.chain().chain().balance(BridgeAddress.ZERO, account);
      report.check(
          "the holder began without gas on " + later.chain().label(),
          gas.signum() == 0,
          later.chain().file().currency().balance(gas));
    }
    Path key = keyFile("holder", holder);
    // Buy extra gas for the second chain, where the holder must also pay for the gas that it buys
    // for the third.
    hop(0, key, " --buy-gas=0.05");
    hop(1, key, " --buy-gas");
    hop(2, key, "");
    BigInteger locked = first.balance(first.route().address());
    report.check(
        "every token is back, and none is locked or minted",
        locked.signum() == 0 && supply(ends.get(1)).add(supply(ends.get(2))).signum() == 0,
        first.unit().format(first.balance(account)));
  }

  /**
   * Sends the holder's tokens to the next chain, and waits for them. A bridge node releases the
   * payout there once the token route's verifier has confirmed the transfer.
   */
  private void hop(int side, Path key, String gasOption) throws IOException {
    End from = ends.get(side);
    End to = ends.get((side + 1) % CHAINS);
    BridgeAddress account = holder.bridge().address();
    view.onStep(
        ("the holder sends " + from.unit().format(from.units(AMOUNT)))
            + (" from " + from.chain().label() + " to " + to.chain().label())
            + (gasOption.isEmpty() ? "" : ", and buys gas there"));
    demo.mallard(transfer(from, to, AMOUNT) + gasOption, key);
    demo.await(
        "the tokens and the gas on " + to.chain().label(),
        () ->
            to.balance(account).signum() > 0
                && to.chain().chain().balance(BridgeAddress.ZERO, account).signum() > 0);
    report.check(
        "the whole amount arrived on " + to.chain().label(),
        to.balance(account).equals(to.units(AMOUNT)),
        to.unit().format(to.balance(account))
            + ", with "
            + to.unit().decimals().orElseThrow()
            + " decimals");
  }

  private static String transfer(End from, End to, int tokens) {
    return ("transfer --from " + from.chain().id() + " --to " + to.chain().id())
        + (" --route " + from.route().address().toHex() + " --token " + from.token().toHex())
        + (" --amount " + tokens);
  }

  private static BigInteger supply(End end) throws IOException {
    return callView(end.chain().chain().token(end.token()).totalSupply());
  }

  private void forge(WatcherProcess verifier) throws IOException {
    End lock = ends.getFirst();
    End source = ends.get(1);
    view.onStep(
        "another holder moves "
            + lock.unit().format(lock.units(DEPOSIT))
            + " to "
            + source.chain().label());
    demo.mallard(transfer(lock, source, DEPOSIT), network.folder().userKey());
    demo.await(
        "the transfer and its receipt",
        () ->
            supply(source).signum() > 0
                && lock.chain().inbox().stream(source.chain().id())
                    .accepted()
                    .equals(source.chain().outbox().stream(lock.chain().id())));
    view.onStep(
        "over two thirds of the stake of "
            + source.chain().label()
            + " forge a transfer of all locked tokens");
    String call =
        new ForgedDelivery(source.chain(), lock.chain(), demo.stopForgers(1))
            .callData(
                new ForgedDelivery.Sender(source.route().address(), lock.route().address()),
                new TokenId(source.chain().id(), source.token()),
                List.of(source.units(DEPOSIT)));
    ChainClient client = lock.chain().chain().chain();
    Wallet forger = Wallet.open(client, NetworkPlan.USER);
    var _ = client.transact(forger, lock.chain().file().inbox().toHex(), BigInteger.ZERO, call);
    List<Payout> waiting = lock.route().payoutsOf(Payout.Selection.from(source.chain().id()));
    report.check(
        "the Inbox accepted the forgery, and its payout waits for the verifier",
        waiting.size() == 1 && waiting.getFirst().awaitsVerifier(),
        Plural.of(waiting.size(), "payout"));
    demo.await("the verifier's alert", () -> verifier.alert("forgery").isPresent());
    view.onStep("the verifier does not confirm it: " + verifier.alert("forgery").orElse(""));
    for (Payout payout : waiting) {
      checkNoLoss(lock, payout);
    }
  }

  private void checkNoLoss(End lock, Payout payout) throws IOException {
    view.onStep("eight days pass without a pause, and the forgers try to release their payout");
    ChainClient client = lock.chain().chain().chain();
    client.node().order("evm_increaseTime", Duration.ofDays(8).toSeconds());
    client.node().order("evm_mine");
    Optional<String> refusal =
        client.revertReason(
            ForgedDelivery.THIEF.toHex(),
            lock.route().address().toHex(),
            lock.route()
                .chain()
                .load(TokenRoute::load, lock.route().address())
                .release(payout.key())
                .encodeFunctionCall());
    boolean isPaused = lock.route().link(ends.get(1).chain().id()).orElseThrow().isPaused();
    report.check(
        "the payout cannot be released",
        refusal.isPresent() && !isPaused,
        refusal.orElse("it can"));
    BigInteger locked = lock.balance(lock.route().address());
    report.check(
        "the forgers have taken nothing",
        lock.balance(ForgedDelivery.THIEF).signum() == 0 && locked.equals(lock.units(DEPOSIT)),
        lock.unit().format(locked) + " are still locked");
  }
}
