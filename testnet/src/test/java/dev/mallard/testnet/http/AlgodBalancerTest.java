package dev.mallard.testnet.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.algorand.AlgorandConnector;
import dev.mallard.chain.algorand.AlgorandOptions;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.read.CachedRead;
import dev.mallard.chain.algorand.internal.read.HeadWatcher;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.fixture.ScriptedServer.Exchange;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a node's connector and the commands' client behind a balancer in front of a real algod. */
@Tag("clients")
final class AlgodBalancerTest extends BalancerConformance {
  @AutoClose private DevAlgod algod;
  private TestBridge bridge;
  private TestKey key;
  private long deploymentRound;

  @BeforeAll
  void startChain(@TempDir Path folder) throws IOException {
    algod = DevAlgod.start(folder);
    bridge = TestBridge.start(algod, 1);
    key = bridge.validators().getFirst();
    algod.fund(key.account().address(), 100 * TestBridge.ALGO);
    deploymentRound = bridge.round();
    bridge
        .deployer()
        .connect(bridge.apps(), TestBridge.route(OUTGOING.destination()), 8, remote().firstSet());
  }

  @Override
  HttpEndpoint node() throws IOException {
    return algod.http();
  }

  @Override
  ChainConnector connect(URI url) throws IOException {
    AlgorandOptions options =
        new AlgorandOptions(
            List.of(url),
            "",
            algod.client().genesisHash(),
            bridge.outbox().id(),
            bridge.inbox().id(),
            bridge.registry().id(),
            deploymentRound);
    return new AlgorandConnector(
        TestBridge.CHAIN,
        options,
        key.address(),
        key::sign,
        Duration.ofSeconds(1),
        InstantSource.fixed(Instant.now()));
  }

  @Override
  RemoteChain remote() {
    return new RemoteChain(
        INCOMING,
        ShortAddresses.ofApplication(bridge.inbox().id()),
        Optional.of(TestRemote.OUTBOX));
  }

  @Override
  Balancer.Backend freeze() throws IOException {
    return new LaggingAlgod(balancer, bridge.round());
  }

  @Override
  void sendMessage() throws IOException {
    OutboxClient.Message message =
        new OutboxClient.Message(
            OUTGOING.destination(), TestRemote.DAPP, 50_000, 0, 0, Bytes.of(1));
    bridge.run(bridge.outbox().send(bridge.user(), TestBridge.ALGO, message));
  }

  /**
   * Makes two blocks, although every Algorand block is final at once. The lagging backend is then
   * so far behind that it refuses new transaction groups as not yet valid.
   */
  @Override
  void finalizeBlocks() throws IOException {
    bridge.passRounds(2);
  }

  @Override
  Optional<String> broadcastIn(Exchange request) {
    return Optional.of(request.body())
        .filter(_ -> Balancer.path(request).equals("/v2/transactions"));
  }

  private SignedGroup payment() throws IOException {
    Transaction pay = Transaction.pay(bridge.user(), bridge.admin().address(), 1).withFee(1_000);
    return new Group(List.of(pay), algod.client().transactionParams()).sign();
  }

  private void assertCommandSucceeds(SignedGroup group) throws IOException {
    long confirmed = new Algod(balancer.url(), "").sendAndWait(group).getFirst().confirmedRound();
    assertEquals(bridge.round(), confirmed);
    assertOneTransactionWasSent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"LC", "CLLLC", "CCCLC"})
  void aCommandOutlastsABackendThatLacksItsGroup(String route) throws IOException {
    finalizeBlocks();
    balancer.route(route);
    assertCommandSucceeds(payment());
  }

  @Test
  void aCommandDoesNotTakeAPooledTransactionForItsResult() throws IOException {
    balancer.setLagging(request -> {
      byte[] confirmed = balancer.forward(request).body().getBytes(ISO_8859_1);
      Bytes pooled = MsgpackValue.parse(confirmed).map().without("confirmed-round").encoded();
      return new Balancer.Reply(200, new String(pooled.toArray(), ISO_8859_1));
    });
    balancer.route("CCCLC");
    assertCommandSucceeds(payment());
  }

  @Test
  void aRepeatedGroupIsAcceptedAlthoughAnotherBackendLacksIt() throws IOException {
    SignedGroup group = payment();
    algod.client().send(group);
    balancer.route("CLC");
    assertCommandSucceeds(group);
  }

  /**
   * Checks against the real algod that it refuses a group that is not yet valid in the way that
   * {@link LaggingAlgod} imitates. The client must treat that refusal as temporary.
   */
  @Test
  void aGroupFromALaterRoundIsNotRejected() throws IOException {
    TransactionParams now = algod.client().transactionParams();
    TransactionParams later =
        new TransactionParams(
            now.genesisId(),
            now.genesisHash(),
            now.minFee(),
            0,
            now.firstValid() + 2,
            now.lastValid());
    Transaction pay = Transaction.pay(bridge.user(), bridge.admin().address(), 1).withFee(1_000);
    SignedGroup early = new Group(List.of(pay), later).sign();
    assertThrows(AlgodException.Unreachable.class, () -> algod.client().send(early));
  }

  private AlgodPool pool() throws IOException {
    return new AlgodPool(
        TestBridge.CHAIN,
        algod.client().genesisHash(),
        List.of(new Algod(balancer.url(), "")),
        InstantSource.system());
  }

  @Test
  void anAnnouncedBlockThatABackendLacksIsReadLater() throws IOException {
    AlgodPool pool = pool();
    BlockReader blocks = new BlockReader(pool, bridge.apps());
    try (HeadWatcher watcher = new HeadWatcher(pool, blocks, Duration.ZERO, () -> {})) {
      long before = watcher.latest().ref().number();
      finalizeBlocks();
      balancer.route("CLC");
      assertEquals(bridge.round(), watcher.roundAfter(before));
      assertEquals(bridge.round(), watcher.latest().ref().number());
    }
  }

  /**
   * Algod does not say at which round it has read an application's global state. A node therefore
   * cannot recognize a stale result, and gets the current one only when its cached value expires.
   */
  @Test
  void aStaleReadForADutyExpires() throws IOException {
    AlgodPool pool = pool();
    BlockReader blocks = new BlockReader(pool, bridge.apps());
    BridgeState state = new BridgeState(pool, bridge.apps());
    CachedRead<Long> sent =
        new CachedRead<>(blocks, () -> state.stream(OUTGOING.destination()).value().count());
    long before = sent.get(blocks.latest());
    sendMessage();
    BlockHead head = blocks.latest();
    balancer.route("LC");
    for (int round = 0; round <= 16; round++) {
      long _ = sent.get(head);
      algod.makeBlock();
      head = blocks.latest();
    }
    assertEquals(before + 1, sent.get(head));
  }
}
