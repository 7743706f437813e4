package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.codec.Base32Text;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.http.HttpEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/** The client's tests that run both on a real algod and on its recorded responses. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AlgodScenario {
  static final String RECORDING = "client";
  static final Signer PAYER = new Ed25519Signer(Sha512t256.hash("payer of the scenario"));

  /** Holds bytes that are not UTF-8. */
  static final Bytes PAYLOAD = Bytes.fromHexString("ff00c328fe80e282");

  private RecordedAlgod server;
  private Algod algod;
  private GroupPlanner planner;
  private long app;

  /** Returns the server for the next test. */
  abstract RecordedAlgod server() throws IOException;

  /** Creates an instance of the sample application. Only a recording run calls this. */
  abstract long deploy() throws IOException;

  @BeforeEach
  void startStep(TestInfo test) throws IOException {
    server = server();
    server.step(test.getTestMethod().orElseThrow().getName());
    algod = server.client();
    app = newApplication(test.getTestMethod().orElseThrow().getName());
    planner = new GroupPlanner(algod, PAYER, count -> SampleApp.ADD_BUDGET.call(PAYER, app, count));
  }

  @Test
  void blocksHaveAlgodsHashesAndTheSentIds() throws IOException {
    for (int size : new int[] {1, 2, 3, 5, 8, 11, 16}) {
      SignedGroup group =
          signed(IntStream.range(0, size).mapToObj(i -> payment(i).withFee(1_000)).toList());
      long round = algod.sendAndWait(group).getFirst().confirmedRound();
      Block block = algod.block(round);
      assertEquals(group.ids(), block.transactions().stream().map(Block.Entry::id).toList());
      assertEquals(size - 1, block.transactions().getLast().transaction().amount());
      assertEquals(hashByAlgod(round), Base32Text.encode(block.hash()));
      assertEquals(hashByAlgod(round - 1), Base32Text.encode(block.previous()));
      assertEquals(algod.genesisHash(), block.genesisHash());
    }
    assertEquals(hashByAlgod(0), Base32Text.encode(algod.block(0).hash()));
  }

  @Test
  void binaryLogsAndInnerArgumentsKeepTheirBytes() throws IOException {
    long other = newApplication("recipient");
    Plan.Ready plan =
        planner.plan(List.of(SampleApp.FORWARD.call(PAYER, app, other, PAYLOAD))).orThrow();
    PendingTransaction sent = algod.sendAndWait(plan.signed()).getFirst();
    ExecutedTransaction call =
        algod.block(sent.confirmedRound()).transactions().getFirst().transaction();
    assertEquals(List.of(Bytes.fromHexString("ff01")), call.logs());
    ExecutedTransaction inner = call.inner().getFirst();
    assertEquals(Address.ofApplication(app), inner.sender());
    assertEquals(other, inner.applicationId());
    assertEquals(PAYLOAD, inner.arguments().get(1).slice(2));
    assertEquals(Bytes.fromHexString("0000000000000008fffe"), inner.logs().getFirst().slice(4));
    assertEquals(call, sent.transaction());
    assertEquals(List.of(call), plan.simulation().transactions());
  }

  @Test
  void stateIsReadWithItsRound() throws IOException {
    planner.execute(List.of(SampleApp.MAKE_BOXES.call(PAYER, app, 2, 3)));
    long round = algod.status().lastRound();
    assertEquals(
        Optional.of(new Box(round, Bytes.of(0, 0, 0))), algod.box(app, Bytes.ofUnsignedLong(2)));
    assertEquals(Optional.empty(), algod.box(app, PAYLOAD));
    assertEquals(
        new Account(round, 1_000_000_000, 100_000 + 2 * (2_500 + 400 * 11)),
        algod.account(Address.ofApplication(app)));
    assertEquals(0, algod.account(Address.ofApplication(-1)).amount());
    assertEquals(Optional.of(-1L), algod.application(app).uint64("number"));
    assertEquals(Optional.of(Bytes.fromHexString("ff00")), algod.application(app).bytes("bytes"));
    assertEquals(round, algod.waitForBlockAfter(round - 1).lastRound());
    assertFalse(algod.status().isCatchingUp());
  }

  @Test
  void boxNamesComeInPagesOfOneRound() throws IOException {
    planner.execute(List.of(SampleApp.MAKE_BOXES.call(PAYER, app, 5, 1)));
    Bytes prefix = Bytes.wrap(new byte[7]);
    BoxNames first = algod.boxNames(app, prefix, 3);
    assertEquals(new BoxNames(algod.status().lastRound(), names(1, 3), true), first);

    planner.execute(List.of(SampleApp.MAKE_BOXES.call(PAYER, app, 6, 1)));
    Bytes last = first.names().getLast();
    assertEquals(
        new BoxNames(first.round(), names(4, 5), false),
        algod.boxNames(app, prefix, last, 3, OptionalLong.of(first.round())));
    assertEquals(
        new BoxNames(first.round() + 1, names(4, 6), false),
        algod.boxNames(app, Bytes.EMPTY, last, 10, OptionalLong.empty()));
    assertEquals(names(2, 2), algod.boxNames(app, Bytes.ofUnsignedLong(2), 10).names());
    assertEquals(List.of(), algod.boxNames(app, Bytes.fromHexString("fbffbf"), 10).names());
    assertThrows(
        AlgodException.Rejected.class,
        () -> algod.boxNames(app, prefix, last, 3, OptionalLong.of(first.round() + 2)));
  }

  @Test
  void missingObjectsAreNotFound() {
    assertThrows(AlgodException.NotFound.class, () -> algod.block(1_000_000));
    assertThrows(AlgodException.NotFound.class, () -> algod.application(1_000_000));
    assertThrows(
        AlgodException.NotFound.class,
        () -> algod.pendingTransaction(new TransactionId(Bytes32.ZERO.not())));
  }

  @Test
  void sendingAgainSucceedsWithoutAnotherBlock() throws IOException {
    assertRepeatable(payment(1).withFee(1_000));
  }

  @Test
  void sendingAgainSucceedsWithALease() throws IOException {
    Bytes32 lease = Sha512t256.hash("lease");
    assertRepeatable(payment(1).withFee(1_000).withLease(lease));
    assertRejected("overlapping lease", List.of(payment(2).withFee(1_000).withLease(lease)));
  }

  @Test
  void sendingAgainSucceedsAfterTheLastValidRound() throws IOException {
    Group included =
        new Group(List.of(payment(1).withFee(1_000)), algod.transactionParams().validFor(1));
    algod.sendAndWait(included.sign());
    algod.send(included.sign());
    SignedGroup late = new Group(List.of(payment(2).withFee(1_000)), included.params()).sign();
    assertThrows(AlgodException.Rejected.class, () -> algod.send(late));
  }

  @Test
  void aRefusedGroupGivesAlgodsReason() throws IOException {
    Transaction payment = payment(1).withFee(1_000);
    assertRejected("already in ledger", List.of(payment, payment));
    assertRejected("overspend", List.of(payment(1L << 60).withFee(1_000)));
    assertRejected(
        "err opcode", List.of(Transaction.call(PAYER, app, List.of(PAYLOAD)).withFee(1_000)));
  }

  @Test
  void aSimulationCountsTheBudgetOfInnerCallsWithoutItsExtraBudget() throws IOException {
    Group group =
        new Group(
            List.of(SampleApp.ADD_BUDGET.call(PAYER, app, 3).withFee(4_000)),
            algod.transactionParams());
    for (Simulation.Mode mode : Simulation.Mode.values()) {
      assertEquals(4 * 700, algod.simulate(group, mode).budgetAdded());
    }
  }

  @Test
  void aPlanGetsItsReferencesAndTheLeastBudget() throws IOException {
    List<Transaction> calls = new ArrayList<>();
    calls.add(SampleApp.MAKE_BOXES.call(PAYER, app, 3, 5_000));
    calls.add(SampleApp.READ_BALANCES.call(PAYER, app, 9));
    calls.add(SampleApp.BURN.call(PAYER, app, 1_000));
    Plan.Ready plan = planner.plan(calls).orThrow();
    assertEquals(1, plan.firstCall());
    assertEquals(1_000L * Math.ceilDiv(plan.simulation().budgetConsumed(), 700), plan.fee());
    assertEquals(4, algod.sendAndWait(plan.signed()).size());
  }

  @Test
  void theRecordingWasMadeWithThePresentProgram() throws IOException {
    String hash =
        Sha512t256.hash("", Bytes.wrap(Files.readAllBytes(SampleApp.SOURCE))).toHexString();
    assertEquals(
        server.value("program", () -> hash), hash, "RecordedAlgod says how to record again");
  }

  private void assertRepeatable(Transaction transaction) throws IOException {
    SignedGroup group = signed(List.of(transaction));
    List<PendingTransaction> first = algod.sendAndWait(group);
    assertEquals(first, algod.sendAndWait(group));
    assertEquals(first.getFirst().confirmedRound(), algod.status().lastRound());
  }

  private void assertRejected(String reason, List<Transaction> transactions) throws IOException {
    SignedGroup group = signed(transactions);
    String message =
        assertThrows(AlgodException.Rejected.class, () -> algod.send(group)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private long newApplication(String key) throws IOException {
    return Long.parseLong(server.value(key, () -> Long.toString(deploy())));
  }

  private SignedGroup signed(List<Transaction> transactions) throws IOException {
    return new Group(transactions, algod.transactionParams()).sign();
  }

  private String hashByAlgod(long round) throws IOException {
    HttpEndpoint http = new HttpEndpoint(server.url(), Duration.ofMinutes(2), 1_000);
    return Json.parse(http.getOrThrow("/v2/blocks/" + round + "/hash")).text("blockHash");
  }

  private static Transaction payment(long amount) {
    return Transaction.pay(PAYER, PAYER.address(), amount);
  }

  private static List<Bytes> names(long first, long last) {
    return LongStream.rangeClosed(first, last).mapToObj(Bytes::ofUnsignedLong).toList();
  }
}
