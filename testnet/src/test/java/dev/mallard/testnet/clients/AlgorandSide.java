package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.AlgorandNetwork.FAUCET;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.Deployer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.chain.AlgodChain;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * The bridge's applications on an {@link AlgorandNetwork}, with the example application Greeter.
 * The faucet is the administrator, the owner of all bonds, and the user.
 */
final class AlgorandSide {
  static final RsmId CHAIN = new RsmId(4160);
  static final long WINDOW_ROUNDS = 20;

  private static final long ALGO = 1_000_000;
  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final long PAGES = 4;
  private static final long MESSAGE_GAS = 600_000;
  private static final long MICROALGOS_PER_MILLION_GAS = 200_000;
  private static final RegistryRules RULES =
      new RegistryRules(ALGO, 10, 10, DAY, 30 * DAY, DAY, 0, 0);

  private final AlgorandNetwork network;
  private final RsmId remote;
  private final Algod algod;
  private final long deploymentRound;
  private final BridgeApps apps;
  private final BridgeReader reader;
  private final long greeter;
  private final List<BridgeReader.At<AppEvent>> events = new ArrayList<>();
  private long lastReadRound;

  /** Deploys the applications on a running network. */
  AlgorandSide(AlgorandNetwork network, RsmId remote) throws IOException {
    this.network = network;
    this.remote = remote;
    this.algod = AlgodChain.client(network.node(0));
    this.deploymentRound = network.round();
    this.lastReadRound = deploymentRound;
    this.apps =
        new Deployer(algod, FAUCET)
            .deploy(new AppSettings(CHAIN, FAUCET.address(), DAY, WINDOW_ROUNDS, RULES));
    this.reader = new BridgeReader(algod, apps);
    Transaction creation =
        Transaction.create(
            FAUCET,
            CompiledApp.load("Greeter").programs(),
            AbiMethod.of("create(uint64)void").encode(apps.outbox().id()));
    this.greeter =
        new BridgeCaller(algod, apps).execute(FAUCET, List.of(creation)).getFirst().applicationId();
  }

  BridgeAddress outbox() {
    return ShortAddresses.ofApplication(apps.outbox().id());
  }

  BridgeAddress inbox() {
    return ShortAddresses.ofApplication(apps.inbox().id());
  }

  BridgeAddress greeter() {
    return ShortAddresses.ofApplication(greeter);
  }

  /** Bonds whole ALGO for a key, and funds the account from which its node pays. */
  void register(BridgeKey key, Endpoint endpoint, long stake) throws IOException {
    Bytes proof =
        key.sign(apps.registry().keyProofText(CHAIN, FAUCET.address(), key.address())).compact();
    List<Transaction> calls = new ArrayList<>();
    calls.add(Transaction.pay(FAUCET, BridgeKeyAccount.address(key.address()), 100 * ALGO));
    calls.addAll(
        apps.registry().register(FAUCET, key.address(), stake * ALGO, endpoint.toString(), proof));
    run(calls);
  }

  /** Begins the first epoch with registered keys, whose stakes add up to the given whole ALGO. */
  void activate(List<BridgeAddress> keys, long totalStake) throws IOException {
    List<Transaction> calls = new ArrayList<>();
    keys.forEach(key -> calls.add(apps.registry().admit(FAUCET, key)));
    calls.addAll(apps.registry().activate(FAUCET, keys.size(), totalStake * ALGO));
    run(calls);
  }

  /** Connects the remote chain, and makes one of its contracts the Greeter's peer. */
  void connect(ChainFile file, Bytes validatorSet, BridgeAddress peer) throws IOException {
    OutboxClient.Route route =
        new OutboxClient.Route(
            remote,
            file.outbox(),
            file.inbox(),
            BundleLimits.V1,
            MESSAGE_GAS,
            MICROALGOS_PER_MILLION_GAS);
    new Deployer(algod, FAUCET).connect(apps, route, PAGES, validatorSet);
    run(
        AbiMethod.of("set_peer(uint64,byte[20])void")
            .payAndCall(FAUCET, greeter, Deposits.ACCOUNT, remote, peer));
  }

  /** Returns the {@code [chain]} settings of a node that uses these algods, in this order. */
  String chainSettings(List<Integer> algods, int quorum) throws IOException {
    List<String> urls = new ArrayList<>();
    for (int node : algods) {
      urls.add("'" + AlgodChain.urlWithToken(network.node(node)) + "'");
    }
    return String.format(
        Locale.ROOT,
        """
        family = "algorand"
        algod-urls = [%s]
        rpc-quorum = %d
        genesis-hash = "%s"
        outbox-app = %d
        inbox-app = %d
        registry-app = %d
        deployment-block = %d
        """,
        String.join(", ", urls),
        quorum,
        Base64.getEncoder().encodeToString(algod.genesisHash().toArray()),
        apps.outbox().id(),
        apps.inbox().id(),
        apps.registry().id(),
        deploymentRound);
  }

  /** Makes the Greeter send a message that asks for an answer, and returns its index. */
  long greet(Bytes text) throws IOException {
    List<ExecutedTransaction> results =
        run(AbiMethod.of("greet(pay,byte[])uint64").payAndCall(FAUCET, greeter, 5 * ALGO, text));
    return EventDecoder.events(apps, results.getLast()).stream()
        .filter(AppEvent.Sent.class::isInstance)
        .map(event -> ((AppEvent.Sent) event).entry().index())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the Greeter's global state. */
  Application greeterState() throws IOException {
    return algod.application(greeter);
  }

  /** Pays a remote validator's fees, and returns by how much its account's balance has grown. */
  long payFees(BridgeAddress key) throws IOException {
    long before = algod.account(BridgeKeyAccount.address(key)).amount();
    run(List.of(apps.inbox().payFees(FAUCET, remote, key)));
    return algod.account(BridgeKeyAccount.address(key)).amount() - before;
  }

  long deliveryFees(BridgeAddress key) throws IOException {
    return reader.deliveryFees(remote, key);
  }

  StreamBox stream() throws IOException {
    return reader.stream(remote).orElseThrow().value();
  }

  SourceBox source() throws IOException {
    return reader.source(remote).orElseThrow().value();
  }

  long epoch() throws IOException {
    return reader.registryState().orElseThrow().value().epoch();
  }

  StoredTable localSet(long epoch) throws IOException {
    return reader.localTable(CHAIN, new Epoch(epoch)).orElseThrow().value();
  }

  /** Returns the stakes of the remote validators that the Inbox trusts. */
  Map<BridgeAddress, BigInteger> remoteStakes() throws IOException {
    return reader.trustedTable(remote, source()).stream()
        .flatMap(stored -> stored.table().validators().stream())
        .collect(Collectors.toMap(member -> member.key(), member -> member.stake().units()));
  }

  /** Returns an incoming entry's outcome with its round, or empty if it is not settled. */
  Optional<BridgeReader.At<AppEvent.Settled>> settled(long index) throws IOException {
    return events(AppEvent.Settled.class).stream()
        .filter(event -> event.value().index() == index)
        .findFirst();
  }

  /** Returns the outcomes that have been reported to the sender of an outgoing message. */
  List<Outcome> answers(long index) throws IOException {
    return events(AppEvent.AnswerReceived.class).stream()
        .map(BridgeReader.At::value)
        .filter(answer -> answer.index() == index)
        .map(AppEvent.AnswerReceived::outcome)
        .toList();
  }

  /** Returns all events of a type since the deployment, with their rounds. */
  <T extends AppEvent> List<BridgeReader.At<T>> events(Class<T> type) throws IOException {
    for (long last = network.round(); lastReadRound < last; lastReadRound++) {
      Block block = algod.block(lastReadRound + 1);
      for (Block.Entry entry : block.transactions()) {
        EventDecoder.events(apps, entry.transaction())
            .forEach(event -> events.add(new BridgeReader.At<>(block.round(), event)));
      }
    }
    return events.stream()
        .filter(event -> type.isInstance(event.value()))
        .map(event -> new BridgeReader.At<>(event.round(), type.cast(event.value())))
        .toList();
  }

  private List<ExecutedTransaction> run(List<Transaction> calls) throws IOException {
    return new BridgeCaller(algod, apps).execute(FAUCET, calls);
  }
}
