package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.message.EvmDelivery;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code mallard deliver}, and the warnings and errors that {@code mallard transfer} prints
 * before it sends.
 */
final class DeliverCommandTest extends HolderTestBase {
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void deliversUpToTheMessageAcrossAChangeOfTheValidatorSet(int major) throws Exception {
    TestBridge bridge = version(major);
    bridge.transfer("--amount 1");
    chains.a.advanceTime(Duration.ofDays(2));
    StakeRegistry registry = bridge.a.registry();
    chains.a.send(5, registry, BigInteger.ZERO, registry.awake());
    chains.a.send(registry, registry.endEpoch());
    String id = bridge.transfer("--amount 2");
    bridge.transfer("--amount 4");

    bridge.deliver(id + " --dry-run").succeeds("messages 1 to 3 from chain 71 in 2 transactions");
    assertEquals(0, bridge.b.delivered(bridge.a));
    Result done = bridge.deliver(id).succeeds("message 71-72-3 is delivered: executed");

    assertEquals(tokens(3), wrappedBalance(bridge));
    assertEquals(bridge.b.lastMessageId(bridge.a), done.find("mallard deliver (\\S+)"));
    bridge.run("deliver " + id).succeeds("was already delivered");
    assertEquals(BigInteger.TWO, chains.b.nonce(HOLDER));
  }

  @Test
  void splitsADeliveryAboveTheGasLimitAndNeedsNoSourceChain() throws Exception {
    Outbox outbox = v2.a.outbox();
    for (int i = 0; i < 20; i++) {
      chains.a.send(
          OTHER,
          outbox,
          tokens(1),
          outbox.send(
              chains.b.id,
              address(OTHER),
              BigInteger.valueOf(2_000_000),
              BigInteger.ZERO,
              BigInteger.ZERO,
              new byte[0],
              BigInteger.ZERO));
    }

    chains
        .run("deliver 71-72-20 --node " + v2.node().url(), List.of("--chain", v2.b.path.toString()))
        .succeeds();

    assertEquals(20, v2.b.delivered(v2.a));
    assertTrue(chains.b.nonce(HOLDER).intValue() > 1);
  }

  @Test
  void skipsNodesThatAreOfflineOrServeOtherEntries() throws Exception {
    String id = v2.transfer("--amount 1");
    v1.transfer("--amount 5");
    String offline = " --node http://127.0.0.1:" + FreePorts.pick(1).getFirst();
    String useless = "deliver " + id + offline + " --node " + v1.node().url();

    v2.run(useless).fails("does not respond", "serves bundles that the Inbox refuses");
    assertEquals(BigInteger.ZERO, chains.b.nonce(HOLDER));

    v2.run(useless + " --node " + v2.node().url()).succeeds();
    assertEquals(tokens(1), wrappedBalance(v2));
  }

  @Test
  void refusesEntriesThatDoNotMatchTheirHeader() throws Exception {
    String id = v2.transfer("--amount 1");
    v2.node().bundleFilter =
        bundle ->
            Optional.of(
                new CertifiedBundle(
                    bundle.header(), new EncodedEntries(Bytes.of(1, 2)), bundle.proof()));
    v2.deliver(id).fails("does not begin with message " + id);
  }

  @Test
  void sendsNothingIfTheDestinationsRpcServesAnotherChain() throws Exception {
    String id = v2.transfer("--amount 1");
    chains.b.rpc.order("anvil_setChainId", 73);
    try {
      v2.deliver(id).fails("serves chain 73");
    } finally {
      chains.b.rpc.order("anvil_setChainId", 72);
    }
    assertEquals(BigInteger.ZERO, chains.b.nonce(HOLDER));
  }

  @Test
  void aLostRaceIsNoError() throws Exception {
    String id = v2.transfer("--amount 1");
    ChainClient chain = chains.b.client;
    WritableChain end = new WritableChain(v2.b.file(), chain, Wallet.open(chain, OTHER));
    NodeApi node = new NodeApi(v2.node().url());
    AtomicInteger requests = new AtomicInteger();
    BundleSource overtaken =
        new BundleSource() {
          @Override
          public String url() {
            return node.url();
          }

          @Override
          public BundlePage bundles(StreamId stream, long from) throws IOException {
            if (requests.incrementAndGet() == 2) {
              // Request 1 only plans the delivery. Request 2 precedes the transaction, so
              // another account delivers the message now and wins the race.
              v2.deliver(id).succeeds();
            }
            return node.bundles(stream, from);
          }
        };

    Unrecorded.run(
        new EvmDelivery(
                end, new SelfDelivery(MessageId.parse(id).orElseThrow(), List.of(overtaken)))
            .plan());
    assertEquals(tokens(1), wrappedBalance(v2));
    assertEquals(BigInteger.ONE, chains.b.nonce(HOLDER));
    assertEquals(BigInteger.ZERO, chains.b.nonce(OTHER));
  }

  @Test
  void saysWhyItCannotDeliverAndSendsNothing() throws Exception {
    v2.transfer("--amount 1");
    String id = v2.transfer("--amount 1");
    v2.deliver("71-72-3").fails("has not been sent");
    v2.deliver("71-73-1").fails("give the file of chain 73");
    v2.deliver("seven").expect(2, "is not a valid message ID");
    v2.run("deliver " + id).fails("--node URL");
    v2.run("deliver " + id + " --node localhost").expect(2, "expected a URL like");

    v2.node().bundleFilter = bundle -> Optional.of(bundle).filter(one -> one.sequence() == 1);
    v2.deliver(id).fails("has no certificate for message " + id + " yet");
    v2.node().quacked = 2;
    v2.deliver(id).fails("has pruned message " + id);

    chains.b.send(v2.b.inbox(), v2.b.inbox().setPaused(chains.a.id, true));
    v2.deliver(id).fails("is paused for chain 71");
    chains.b.advanceTime(Duration.ofDays(31));
    v2.deliver(id).fails("the validator set of chain 71 expired on chain 72");
    assertEquals(BigInteger.ZERO, chains.b.nonce(HOLDER));
  }

  @Test
  void aTransferWarnsOnceOfVersion1() {
    String old = v1.run("transfer --amount 1 --dry-run").succeeds().text();
    assertEquals(1, old.lines().filter(line -> line.contains("version 1 contracts")).count(), old);
    v2.run("transfer --amount 1 --dry-run").succeeds().omits("version 1");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aDepositTowardsAnExpiredSetIsRefusedEvenIfTheOtherChainIsOffline(int major)
      throws Exception {
    TestBridge bridge = version(major);
    chains.a.advanceTime(Duration.ofDays(31));
    String refusal = "The validator set of chain 72 expired on chain 71";
    bridge.run("transfer --amount 1").fails(refusal, "Deposit nothing");

    String offline =
        Files.readString(bridge.b.path)
            .replace(
                chains.b.rpcUrl().toString(), "http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    Path file = Files.writeString(chains.folder.resolve("offline.toml"), offline);
    chains
        .run(
            "transfer --amount 1",
            List.of("--chain", bridge.a.path.toString(), "--chain", file.toString()))
        .fails(refusal);
    assertEquals(BigInteger.ZERO, chains.a.nonce(HOLDER));
  }

  /**
   * Each chain has received the other's second validator set, but chain A has not received the
   * confirmation that chain B knows A's second set.
   */
  @Test
  void depositsAreRefusedOnceTheLastConfirmedOwnSetHasExpired() throws Exception {
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    List<BridgedChain> sides = List.of(v2.a, v2.b);
    for (BridgedChain side : sides) {
      side.advanceTime(Duration.ofDays(20));
      side.send(5, side.registry(), BigInteger.ZERO, side.registry().awake());
      side.send(side.registry(), side.registry().endEpoch());
    }
    String setOfA = v2.a.lastMessageId(v2.b);
    String setOfB = v2.b.lastMessageId(v2.a);
    v2.deliver(setOfA).succeeds();
    v2.deliver(setOfB).succeeds();
    v2.run("transfer --amount 1 --dry-run").succeeds();
    for (BridgedChain side : sides) {
      side.advanceTime(Duration.ofDays(11));
    }

    BigInteger nonce = chains.a.nonce(HOLDER);
    v2.run("transfer --amount 1").fails("set of chain 71 that chain 72 has confirmed expired at ");
    assertEquals(nonce, chains.a.nonce(HOLDER));
    BigInteger zero = BigInteger.ZERO;
    String holder = Accounts.address(HOLDER);
    var deposit =
        v2.a
            .bridge()
            .send(
                NATIVE, chains.b.id, holder, BigInteger.ONE, zero, zero, new byte[0], holder, zero);
    IOException refusal =
        assertThrows(
            IOException.class,
            () -> chains.a.send(HOLDER, v2.a.bridge(), Accounts.tokens(1), deposit));
    assertContains(String.valueOf(refusal.getMessage()), "until it confirms a later one");

    String exit = "transfer --from 72 --amount 1 --token " + v2.b.wrapped(v2.a, NATIVE);
    v2.run(exit).succeeds("sent 72-71-").omits("expired");
  }

  @Test
  void announcedReplacementStopsDepositsButNotReturns() throws Exception {
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    chains.b.send(v2.b.outbox(), v2.b.outbox().announceReplacement(chains.a.id));
    v2.run("transfer --amount 1")
        .fails("administrator of chain 72 has announced", "accepts no deposits");

    chains.a.send(v2.a.outbox(), v2.a.outbox().announceReplacement(chains.b.id));
    v2.run("transfer --amount 1")
        .fails("administrator of chain 71 has announced", "accepts no deposits");
    v2.run("transfer --from 72 --amount 1 --token " + v2.b.wrapped(v2.a, NATIVE))
        .succeeds("administrator of chain 71 has announced", "sent 72-71-");
    assertEquals(BigInteger.ZERO, wrappedBalance(v2));
  }
}
