package dev.mallard.chain.algorand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.token.TestPeer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every path of an arrival or a refund fits what a node pays for, on a real algod. */
@Tag("clients")
@Tag("AVM-4")
@Tag("AVM-7")
@ExtendWith(SharedAlgod.class)
final class ConnectorTokensTest {
  /** The least gas that a token bridge gives a transfer. */
  private static final long GAS = 150_000;

  private final TestBridge bridge;
  private final TestPeer peer;
  private final TestRemote remote;
  private final Signer holder;
  private final AlgorandConnector connector;
  private final Submissions submissions;
  private final long startRound;
  private final Map<Long, Outcome> expected = new HashMap<>();

  ConnectorTokensTest(DevAlgod algod) throws IOException {
    bridge = Deployment.deploy(algod);
    startRound = bridge.round();
    peer = TestPeer.connect(bridge, 1);
    remote = peer.remote();
    holder = algod.newAccount(100 * TestBridge.ALGO);
    Deployment deployment =
        new Deployment(
            algod.client().genesisHash(),
            bridge.outbox().id(),
            bridge.inbox().id(),
            bridge.registry().id(),
            startRound,
            0);
    connector =
        Deployment.open(
            deployment.options(algod.token(), algod.url()), InstantSource.fixed(Instant.EPOCH));
    connector.useStoredEntries((_, sequence) ->
        sequence <= remote.entries().size() ? List.of(remote.entry(sequence)) : List.of());
    submissions = new Submissions(connector.submitter(remote.incoming()));
  }

  @AfterEach
  void close() {
    connector.close();
  }

  /** Entries of one group pool their allowances, so each path runs alone. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachPathIsExecutedAtItsFirstTry(boolean isAcceptedByAnother) throws Exception {
    appendEveryPath();

    for (long index = remote.source().count() + 1; index <= expected.size(); index++) {
      if (isAcceptedByAnother) {
        bridge.run(remote.accept(index));
        settleInTurn();
      } else {
        submissions.mined(remote.delivery(index, index, 1, 1));
      }
      assertEquals(0, remote.source().pending(), "entry " + index);
    }

    assertEquals(expected, new Views(connector).outcomesAfter(startRound));
    assertEquals(4, peer.tokens().payouts().size());
  }

  @Test
  void aLongBacklogToDifferentAccountsIsPaid() throws Exception {
    Origin algo = peer.registerHome(0);
    Origin wrapped = peer.registerWrapped(BridgeAddress.ZERO);
    long asset = peer.tokens().token(wrapped).orElseThrow().asset();
    peer.send(holder, 0, TestBridge.ALGO);
    // The oldest entries then need the hashes of their page.
    for (int i = 0; i < 80; i++) {
      Signer recipient = bridge.algod().newAccount(TestBridge.ALGO);
      bridge.run(Transaction.optIn(recipient, asset));
      arrival(Outcome.EXECUTED, algo, 1, recipient.address());
      arrival(Outcome.EXECUTED, wrapped, 1, recipient.address());
    }
    remote.acceptAll();

    settleInTurn();
    settleInTurn();

    assertEquals(expected, new Views(connector).outcomesAfter(startRound));
  }

  @Tag("AVM-8")
  @Test
  void entriesOfAnExpiredSetAreSettledWithoutAPayout() throws Exception {
    Origin algo = peer.registerHome(0);
    refund(peer.send(holder, 0, 10));
    OutboxEntry answer = remote.entries().getLast();
    arrival(Outcome.FAILED, algo, 1, holder.address());
    remote.acceptAll();
    bridge.passSeconds(remote.source().tableEnd() + 1 - bridge.now());
    long before = bridge.balance(holder.address());

    settleInTurn();
    assertEquals(1, remote.source().pending(), "only the answer waits for its window");
    remote.passWindow(answer, 1);
    settleInTurn();

    assertEquals(0, remote.source().pending());
    assertEquals(expected, new Views(connector).outcomesAfter(startRound));
    assertTrue(bridge.reader().isKept(remote.hash(answer.index())));
    assertEquals(before, bridge.balance(holder.address()));
  }

  private void settleInTurn() throws IOException {
    connector.settle(Duration.ofHours(1));
    bridge.passRounds(3);
    connector.settle(Duration.ofHours(1));
  }

  private void appendEveryPath() throws IOException {
    Address owner = holder.address();
    TestAsset asset = TestAsset.create(bridge.algod().client(), bridge.admin(), "USD");
    asset.give(holder, 100);
    Origin algo = peer.registerHome(0);
    Origin usd = peer.registerHome(asset.id());
    Origin ether = peer.registerWrapped(BridgeAddress.ZERO);
    long wrapped = peer.tokens().token(ether).orElseThrow().asset();
    bridge.run(Transaction.optIn(holder, wrapped));
    expected.put(
        remote.deliver(peer.transfer(ether, BigInteger.TEN.pow(12), owner)).index(),
        Outcome.EXECUTED);
    List<OutboxEntry> large = new ArrayList<>();
    for (Origin token : List.of(algo, usd, ether)) {
      long id = peer.tokens().token(token).orElseThrow().asset();
      peer.setLimit(token, 10, 1);
      large.add(peer.send(holder, id, 50));
      arrival(Outcome.EXECUTED, token, 1, owner);
      arrival(Outcome.FAILED, token, 1, Address.ofApplication(1));
      refund(peer.send(holder, id, 1));
    }
    // The owner is frozen, the escrow is too low, the limit is used up, and an answer is repeated.
    Signer frozen = bridge.user();
    asset.give(frozen, 1);
    refund(peer.send(frozen, asset.id(), 1));
    asset.freeze(frozen.address(), true);
    List.of(large.getFirst(), large.getLast(), large.getLast()).forEach(this::refund);
    arrival(Outcome.FAILED, usd, 1, frozen.address());
    arrival(Outcome.FAILED, usd, 1_000, owner);
    // The first takes the only slot.
    arrival(Outcome.EXECUTED, ether, 1, owner);
    arrival(Outcome.FAILED, ether, 1, owner);
    message(Outcome.FAILED, TestPeer.payload(ether, BigInteger.ONE, owner));
    for (int size : List.of(100, 3_000, 3_962, InboxClient.ARGUMENT_BYTES_MAX)) {
      message(Outcome.FAILED, Bytes.repeat((byte) 1, size));
    }
    expected.put(peer.cancel(large.get(1)).index(), Outcome.EXECUTED);
  }

  private void refund(OutboxEntry sent) {
    Bytes answer = SystemPayloads.answer(sent, Outcome.FAILED, Bytes.repeat((byte) 1, 1_024));
    expected.put(remote.system(answer).index(), Outcome.EXECUTED);
  }

  private void arrival(Outcome outcome, Origin token, long units, Address recipient)
      throws IOException {
    BigInteger scale = peer.tokens().token(token).orElseThrow().scale();
    message(outcome, TestPeer.payload(token, scale.multiply(BigInteger.valueOf(units)), recipient));
  }

  private void message(Outcome outcome, Bytes payload) {
    expected.put(peer.message(GAS, payload).index(), outcome);
  }
}
