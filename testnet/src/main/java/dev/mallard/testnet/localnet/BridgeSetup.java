package dev.mallard.testnet.localnet;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.contracts.RevertingReceiver;
import dev.mallard.contracts.TestToken;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.CouncilClient;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.ContractDeployment;
import dev.mallard.evm.deploy.RegistryRules;
import dev.mallard.evm.deploy.Safeguards;
import dev.mallard.evm.gateway.GatewayContract;
import dev.mallard.evm.gateway.GatewayLink;
import dev.mallard.evm.validator.Registration;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.web3j.abi.datatypes.Utf8String;

/**
 * Sets up a network's chains as administrators and validators would ({@code mallard deploy}, {@code
 * validator join}, {@code connect}), and deploys a test token on each.
 */
final class BridgeSetup {
  /** The number of test accounts that receive test tokens. */
  private static final int RICH_ACCOUNTS = 5;

  private static final BigInteger TOKENS_EACH = BigInteger.TEN.pow(24);
  private static final long MINT_GAS = 100_000;

  /** The price, in wei, that a message pays per unit of gas on the destination chain. */
  private static final BigInteger WEI_PER_GAS = BigInteger.valueOf(1_000_000_000);

  /**
   * Returns the registry rules of a test network, which allow small stakes and short epochs. The
   * maximum epoch age is one day, so that a genesis block backdated by an hour does not end the
   * first epoch.
   */
  private static RegistryRules rules(RegistryRules.StakePlace stakePlace) {
    return new RegistryRules(
        stakePlace,
        BigInteger.ONE,
        100,
        Duration.ofSeconds(10),
        Duration.ofDays(1),
        Duration.ofDays(30),
        Duration.ofSeconds(10));
  }

  private static final String NATIVE = BridgeAddress.ZERO.toHex();

  private final Progress progress;
  private final Safeguards safeguards;

  /**
   * Creates the set-up.
   *
   * @param notice the notice period before a validator set can be replaced
   */
  BridgeSetup(Progress progress, Duration notice) {
    this.safeguards = Safeguards.forTestNetwork(notice);
    this.progress = progress;
  }

  /**
   * Deploys the contracts, registers the validators and connects all chains. Returns each chain's
   * contract addresses.
   *
   * @param isHandedOver whether to hand administration to the council; false if the administrator
   *     has further chains to connect
   */
  List<NetworkState.Contracts> deploy(List<Deployment> places, boolean isHandedOver)
      throws IOException {
    progress.onStep("deploying contracts");
    List<ChainEnd> ends = Parallel.map(places, this::deploy);
    progress.onStep("registering validators");
    Parallel.forEach(
        places,
        place -> {
          ChainEnd end = ends.get(places.indexOf(place));
          register(place, end);
          for (ChainEnd there : others(end, ends)) {
            carryOut(new ChainConnection(end, there.file().id()).opening(there));
          }
          place.chain().makeFinal();
        });
    Parallel.forEach(ends, here -> advance(here, others(here, ends)));
    List<NetworkState.Contracts> connected =
        Parallel.map(ends, here -> connect(here, others(here, ends)));
    if (isHandedOver) {
      for (ChainEnd end : ends) {
        carryOut(CouncilClient.handOver(end));
      }
    }
    return connected;
  }

  private ChainEnd deploy(Deployment place) throws IOException {
    ChainClient chain = place.client();
    Wallet admin = Wallet.open(chain, 0);
    String token =
        chain.deploy(
            admin,
            TestToken.BINARY,
            List.of(
                new Utf8String("Token of " + chain.chainId()),
                new Utf8String("T" + chain.chainId())));
    TestToken contract = chain.load(TestToken::load, token);
    List<String> mints = new ArrayList<>();
    for (int account = 1; account <= RICH_ACCOUNTS; account++) {
      String owner = Wallet.testCredentials(account).getAddress();
      String mint = contract.mint(owner, TOKENS_EACH).encodeFunctionCall();
      mints.add(chain.send(admin, token, BigInteger.ZERO, mint, MINT_GAS));
    }
    for (String mint : mints) {
      chain.awaitReceipt(mint);
    }
    ChainFile file =
        ContractDeployment.plan(
                chain, place.chain().rpcUrl(), admin, List.of(BridgeAddress.fromHex(token)))
            .with(ChainFamily.listing(chain.chainId()));
    RegistryRules rules =
        rules(
            place.operators().isEmpty()
                ? RegistryRules.StakePlace.REGISTRY
                : RegistryRules.StakePlace.STAKING_MODULE);
    carryOut(
        new ContractDeployment(new ChainEnd(file, chain, admin), admin.address(), rules, safeguards)
            .work());
    return new ChainEnd(GatewayContract.install(new ChainEnd(file, chain, admin)), chain, admin);
  }

  private static void register(Deployment place, ChainEnd end) throws IOException {
    for (int i = 0; i < place.validators().size(); i++) {
      Deployment.Member validator = place.validators().get(i);
      ValidatorKeys keys = validator.keys();
      Wallet owner =
          place.operators().isEmpty()
              ? end.admin()
              : StakingModule.open(end.chain(), place.operators().get(i)).wallet();
      carryOut(
          new Registration(end.file().registry(), owner, keys.bridge().address())
              .joining(keys.bridge(), validator.endpoint(), validator.stake()));
    }
    carryOut(FirstEpoch.look(end, Set.of()).work());
  }

  private static List<ChainEnd> others(ChainEnd here, List<ChainEnd> ends) {
    return ends.stream().filter(end -> !end.equals(here)).toList();
  }

  /** Advances all connections of a chain by one stage. */
  private static void advance(ChainEnd here, List<ChainEnd> others) throws IOException {
    for (ChainEnd there : others) {
      carryOut(new ChainConnection(here, there.file().id()).work(there, WEI_PER_GAS));
    }
  }

  private static NetworkState.Contracts connect(ChainEnd here, List<ChainEnd> others)
      throws IOException {
    Map<Long, NetworkState.Wrapped> wrapped = new HashMap<>();
    for (ChainEnd there : others) {
      ChainConnection connection = new ChainConnection(here, there.file().id());
      carryOut(connection.work(there, WEI_PER_GAS));
      if (!connection.isMade()) {
        throw new IOException(
            "chain " + here.file().id() + " could not connect chain " + there.file().id());
      }
      for (TransactionPlan link : GatewayLink.check(here, there).works(List.of(here))) {
        carryOut(link);
      }
      wrapped.put(
          there.file().id().value(),
          new NetworkState.Wrapped(
              bridged(here, there, NATIVE),
              bridged(here, there, there.file().tokens().getFirst().toHex())));
    }
    ChainClient chain = here.chain();
    ChainFile file = here.file();
    String reverting = chain.deploy(here.admin(), RevertingReceiver.BINARY, List.of());
    return new NetworkState.Contracts(
        file.outbox().toHex(),
        file.inbox().toHex(),
        file.registry().toHex(),
        file.bridge().toHex(),
        file.tokens().getFirst().toHex(),
        wrapped,
        reverting,
        file.deploymentBlock(),
        file.gateway().map(BridgeAddress::toHex));
  }

  private static String bridged(ChainEnd here, ChainEnd there, String token) throws IOException {
    return ask(here.bridge().bridged(there.number(), token));
  }

  /**
   * Executes the remaining steps of a plan, skipping those that an earlier connection of the same
   * chain has completed.
   */
  private static void carryOut(TransactionPlan work) throws IOException {
    work.open().carryOut(step -> {});
  }
}
