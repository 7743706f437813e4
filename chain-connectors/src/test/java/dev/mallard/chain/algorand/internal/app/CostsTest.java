package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.token.TestPeer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints what deployment and delivery cost, and fails if a submitter pays anything but fees. */
@Tag("clients")
@ExtendWith(SharedAlgod.class)
class CostsTest {
  private static final int EXECUTIONS_PER_GROUP = 15;

  private final DevAlgod algod;

  CostsTest(DevAlgod algod) {
    this.algod = algod;
  }

  private record Cost(long groups, long transactions, long inner, long microAlgos) {
    Cost plus(Plan.Ready plan) {
      return new Cost(
          groups + 1,
          transactions + plan.group().transactions().size(),
          inner + plan.simulation().innerTransactions().size(),
          microAlgos + plan.fee());
    }
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "4, 64", "19, 1", "19, 64", "100, 1", "100, 64"})
  void aSubmitterPaysOnlyTransactionFees(int validators, int messages) throws IOException {
    TestBridge bridge = TestBridge.start(algod, 1);
    TestRemote remote = bridge.connect(validators, 2);
    TestRecipient recipient = TestRecipient.deploy(bridge);
    IntStream.range(0, messages)
        .forEach(i -> remote.message(recipient.address(), 0, Bytes.wrap(new byte[100])));
    Account before = algod.client().account(bridge.user().address());

    Cost accepting = send(bridge, List.of(remote.accept(messages)));
    List<List<Transaction>> groups =
        TestBridge.batches(remote.executions(remote.entries()), EXECUTIONS_PER_GROUP);
    Cost executing = send(bridge, groups);

    Account after = algod.client().account(bridge.user().address());
    assertEquals(
        accepting.microAlgos() + executing.microAlgos(), before.spendable() - after.spendable());
    assertEquals(messages, recipient.state("messages"));
    System.out.println(
        validators
            + " validators, "
            + messages
            + " messages: accept "
            + accepting
            + ", execute "
            + executing);
  }

  @Test
  void theDepositsAreExactlyWhatTheApplicationsLock() throws IOException {
    TestBridge bridge = new TestBridge(algod, TestBridge.RULES, TestBridge.WINDOW_ROUNDS);
    long programs =
        Stream.of(
                CompiledApp.OUTBOX,
                CompiledApp.INBOX,
                CompiledApp.REGISTRY,
                CompiledApp.TOKEN_BRIDGE)
            .mapToLong(app -> app.programs().creatorMinBalance())
            .sum();
    assertEquals(
        Deposits.ACCOUNT + programs, algod.client().account(bridge.admin().address()).minBalance());
    assertEquals(Deposits.ACCOUNT + Deposits.registry(126), held(bridge));
    bridge.activate(TestKey.sorted("local", 4));
    long beforeConnecting = held(bridge);
    assertEquals(
        Deposits.ACCOUNT
            + Deposits.registry(126)
            + 4 * (TestBridge.STAKE + Deposits.BOND)
            + Deposits.table(4),
        beforeConnecting);

    bridge.connect(4, 2);
    bridge.connect(126, 16);

    assertEquals(
        2 * Deposits.STREAM + Deposits.source(2) + Deposits.source(16) - Deposits.ACCOUNT,
        held(bridge) - beforeConnecting);
    assertEquals(4 * TestBridge.STAKE, bridge.surplus(bridge.registry().id()));
    bridge.assertSolvent();
    System.out.println(
        new TreeMap<>(
            Map.of(
                "programs",
                programs,
                "registry",
                Deposits.registry(126),
                "bond",
                Deposits.BOND,
                "set of 4",
                Deposits.table(4),
                "set of 126",
                Deposits.table(126),
                "stream",
                Deposits.STREAM,
                "first source without pages",
                Deposits.source(0),
                "page",
                Deposits.PAGE)));
  }

  @Test
  @Tag("AVM-7")
  void transfersLockOnlyTheirRecordsAndCostASubmitterOnlyFees() throws IOException {
    TestBridge bridge = TestBridge.start(algod, 1);
    TestPeer peer = TestPeer.connect(bridge, 1);
    TokenClient client = peer.client();
    Signer holder = algod.newAccount(100 * TestBridge.ALGO);
    long peerAndSlot = bridge.balance(client.address());
    peer.registerHome(0);
    long withAlgo = bridge.balance(client.address());
    Origin ether = peer.registerWrapped(BridgeAddress.ZERO);
    long locked = bridge.balance(client.address());
    long asset = peer.tokens().token(ether).orElseThrow().asset();
    BigInteger amount = BigInteger.TEN.pow(18);
    System.out.printf(
        Locale.ROOT,
        "first peer %d, ALGO %d, asset %d, slot or record %d%n",
        peerAndSlot - Deposits.RECORD,
        withAlgo - peerAndSlot,
        locked - withAlgo,
        Deposits.RECORD);

    execute("rejection", peer, peer.transfer(ether, amount, holder.address()));
    bridge.run(Transaction.optIn(holder, asset));
    execute("arrival", peer, peer.transfer(ether, amount, holder.address()));
    execute(
        "14 arrivals",
        peer,
        Stream.generate(() -> peer.transfer(ether, amount, holder.address()))
            .limit(14)
            .toArray(OutboxEntry[]::new));
    execute("refund", peer, peer.fail(peer.send(holder, asset, 1)));
    OutboxEntry sent = peer.send(holder, asset, 1);
    OutboxEntry cancellation = peer.cancel(sent);
    peer.remote().deliver(cancellation);
    submit(
        "claim", bridge, List.of(client.claim(bridge.user(), TestPeer.ticket(sent), cancellation)));
    peer.setLimit(ether, 1, 1);
    execute("delayed arrival", peer, peer.transfer(ether, amount, holder.address()));
    execute("rejection without a slot", peer, peer.transfer(ether, amount, holder.address()));
    bridge.passSeconds(7 * TestBridge.DAY);
    submit(
        "release",
        bridge,
        List.of(
            client.release(bridge.user(), peer.tokens().payouts().getFirst(), holder.address())));
    TokenClient.Transfer transfer =
        new TokenClient.Transfer(
            asset, BigInteger.ONE, peer.chain(), TestPeer.HOLDER, holder.address(), 0, 0, 0);
    System.out.println(
        "send: " + send(bridge, List.of(client.send(holder, TestBridge.ALGO, transfer))));

    assertEquals(locked + 3 * Deposits.RECORD, bridge.balance(client.address()));
    assertEquals(Deposits.RECORD, bridge.surplus(client.id()), "the free slot");
  }

  private void execute(String name, TestPeer peer, OutboxEntry... entries) throws IOException {
    peer.remote().acceptAll();
    submit(name, peer.bridge(), peer.remote().executions(List.of(entries)));
  }

  private void submit(String name, TestBridge bridge, List<Transaction> calls) throws IOException {
    long before = algod.client().account(bridge.user().address()).spendable();
    Cost cost = send(bridge, List.of(calls));
    assertEquals(
        before - cost.microAlgos(), algod.client().account(bridge.user().address()).spendable());
    System.out.println(name + ": " + cost);
  }

  private Cost send(TestBridge bridge, List<List<Transaction>> groups) throws IOException {
    Cost cost = new Cost(0, 0, 0, 0);
    for (List<Transaction> calls : groups) {
      Plan.Ready plan = bridge.plan(calls);
      algod.client().sendAndWait(plan.signed());
      cost = cost.plus(plan);
    }
    return cost;
  }

  private static long held(TestBridge bridge) throws IOException {
    return bridge.balance(Address.ofApplication(bridge.outbox().id()))
        + bridge.balance(Address.ofApplication(bridge.inbox().id()))
        + bridge.balance(Address.ofApplication(bridge.registry().id()));
  }
}
