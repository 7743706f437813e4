package dev.mallard.chain.algorand.internal.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.Congestion;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.SampleApp;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.transactions.LogicSignature;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans groups on a real algod. Each plan is sent, after algod has refused it with a lower fee. */
@Tag("clients")
final class GroupPlannerTest {
  private static DevAlgod algod;
  private static Signer payer;
  private static long app;
  private static GroupPlanner planner;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    algod = DevAlgod.start(folder);
    payer = algod.newAccount(1_000_000_000);
    app = SampleApp.deploy(algod, 0);
    planner = planner(payer, app);
  }

  @AfterAll
  static void stop() {
    if (algod != null) {
      algod.close();
    }
  }

  @Test
  void aSimpleCallGetsOnlyItsFee() throws IOException {
    Plan.Ready plan = run(SampleApp.BURN.call(payer, app, 1).withFee(5_000));
    assertEquals(1, size(plan));
    assertEquals(1_000, plan.fee());
  }

  @Test
  void budgetComesFromInnerCallsOfALeadingFiller() throws IOException {
    Plan.Ready plan = run(SampleApp.BURN.call(payer, app, 10_000));
    assertEquals(2, size(plan));
    assertEquals(1, plan.firstCall());
    assertEquals(1_000L * (2 + plan.simulation().innerTransactions().size()), plan.fee());
    assertTrue(plan.simulation().budgetAdded() - plan.simulation().budgetConsumed() < 700);
  }

  @Test
  void topLevelFillersFollowWhenInnerCallsRunOut() throws IOException {
    Plan.Ready plan = run(SampleApp.BURN.call(payer, app, 36_000));
    assertEquals(256, plan.simulation().innerTransactions().size());
    assertTrue(size(plan) > 2);
    assertFails("16 transactions for its opcode budget", SampleApp.BURN.call(payer, app, 40_000));
  }

  @Test
  void budgetThatACallAddsTooLateDoesNotCount() throws IOException {
    Plan.Ready plan = run(SampleApp.BURN_THEN_CALL.call(payer, app, 1_000, 20));
    assertEquals(1, plan.firstCall());
  }

  @Test
  void aPaymentStaysBeforeItsCall() throws IOException {
    Bytes value = Bytes.fromHexString("ff00fe");
    List<Transaction> calls = new ArrayList<>(SampleApp.ECHO.payAndCall(payer, app, 7, value));
    calls.add(SampleApp.BURN.call(payer, app, 1_000));
    List<ExecutedTransaction> results = planner.execute(calls);
    assertEquals(3, results.size());
    assertEquals(7, results.getFirst().amount());
    assertEquals(value, SampleApp.ECHO.decodeResult(results.get(1).logs()).bytes(0));
  }

  @Test
  void boxesOfAnotherApplicationThanTheFillersAreDeclared() throws IOException {
    long other = SampleApp.deploy(algod, 0);
    assertEquals(3, size(run(SampleApp.MAKE_BOXES.call(payer, other, 20, 10))));
    assertFails("references", SampleApp.MAKE_BOXES.call(payer, other, 120, 10));
  }

  @Test
  void largeBoxesGetExtraReferencesForWritingAndReading() throws IOException {
    long other = SampleApp.deploy(algod, 0);
    for (int i = 0; i < 2; i++) {
      assertEquals(4, size(run(SampleApp.MAKE_BOXES.call(payer, other, 2, 30_000))));
    }
  }

  @Test
  void accountsAndLocalStatesAreDeclared() throws IOException {
    assertEquals(3, size(run(SampleApp.READ_BALANCES.call(payer, app, 17))));
    long other = SampleApp.deploy(algod, 0);
    run(SampleApp.READ_LOCAL.call(payer, app, algod.newAccount(0).address(), other));
  }

  @Test
  void largeArgumentsAndNotesPayTheirSurcharge() throws IOException {
    long other = SampleApp.deploy(algod, 0);
    Transaction call = SampleApp.FORWARD.call(payer, app, other, Bytes.wrap(new byte[4_001]));
    // The top-level arguments have 4,015 bytes, the inner ones 4,007, and the note 1,025.
    assertEquals(2_000 + 393, run(call.withNote(Bytes.wrap(new byte[1_025]))).fee());
  }

  @Test
  void largeProgramsPayTheirSurchargeAndNeedExtraReferences() throws IOException {
    Plan.Ready created =
        run(Transaction.create(payer, SampleApp.programs(algod, 14_000), List.of()));
    assertTrue(created.fee() > 1_500);
    long large = SampleApp.deploy(algod, 14_000);
    run(SampleApp.FORWARD.call(payer, app, large, Bytes.EMPTY));
    run(planner(payer, large), SampleApp.BURN.call(payer, app, 1_000));
  }

  @Test
  void aLogicSignatureWithoutBalanceGetsItsBudget() throws IOException {
    assertEquals(2, size(run(SampleApp.BURN.call(spinning(1, 0), app, 1))));
    assertEquals(6, size(run(SampleApp.BURN.call(spinning(110_000, 0), app, 1))));
    assertEquals(16, size(run(SampleApp.BURN.call(spinning(319_000, 0), app, 2_000))));
    assertFails("budget exceeded", SampleApp.BURN.call(spinning(321_000, 0), app, 1));
  }

  @Test
  void largeLogicSignaturesGetTransactionsForArgumentsAndPayForPrograms() throws IOException {
    Bytes program = algod.compile("#pragma version 12\narg 0; len");
    assertEquals(
        4,
        size(
            run(
                SampleApp.BURN.call(
                    LogicSignature.of(program, Bytes.wrap(new byte[3_001])), app, 1))));
    LogicSignature large = spinning(1, 3_000);
    assertEquals(
        2_000 + Math.ceilDiv(large.program().size() - 2_000, 10),
        run(SampleApp.BURN.call(large, app, 1)).fee());
  }

  @Test
  void aLogicSignatureOverTheIdPaysAndSignsOnlyTheFinalGroup() throws IOException {
    List<TransactionId> signed = new ArrayList<>();
    Signer account =
        LogicSignature.signing(
            algod.compile("#pragma version 12\narg 0; txn TxID; =="),
            2_100,
            id -> {
              signed.add(id);
              return List.of(id.bytes());
            });
    algod.fund(account.address(), 1_000_000);
    Plan.Ready plan =
        planner(account, app)
            .plan(List.of(SampleApp.BURN.call(spinning(39_000, 0), app, 1)))
            .orThrow();
    assertEquals(3, size(plan));
    assertEquals(plan.signed().ids().subList(1, 3), signed);
    algod.client().sendAndWait(plan.signed());
  }

  @Test
  void aPayerNeedsNoMoreThanTheFee() throws IOException {
    Programs programs = SampleApp.programs(algod, 0);
    Signer poor = algod.newAccount(100_000 + programs.creatorMinBalance() + 1_000);
    new GroupPlanner(algod.client(), poor)
        .execute(List.of(Transaction.create(poor, programs, List.of())));
    assertEquals(0, algod.client().account(poor.address()).spendable());
    Plan unpaid = planner(poor, app).plan(List.of(SampleApp.BURN.call(poor, app, 1)));
    assertTrue(
        assertInstanceOf(Plan.Failed.class, unpaid).reason().contains("below min"),
        unpaid::toString);
  }

  @Test
  void aFailingCallGivesAlgodsReason() throws IOException {
    assertFails("err opcode", Transaction.call(payer, app, List.of(Bytes.of(1))));
    Plan plan =
        new GroupPlanner(algod.client(), payer)
            .plan(List.of(SampleApp.BURN.call(payer, app, 1_000)));
    assertEquals(new Plan.Failed("the group needs a filler call for its opcode budget"), plan);
  }

  @Test
  void aPlanForACongestedPoolStatesItsWholeFee() throws IOException {
    Plan.Ready plan = planAtPrice(50).orThrow();
    for (MsgpackMap unsigned : plan.group().unsigned()) {
      MsgpackMap fields = unsigned.get("txn").map();
      assertTrue(fields.get("fee").uint64() >= 50L * payer.sign(fields).encoded().size());
    }
    assertTrue(plan.fee() >= 50L * plan.signed().encoded().size());
    long before = algod.client().account(payer.address()).amount();
    algod.client().sendAndWait(plan.signed());
    assertEquals(before - plan.fee(), algod.client().account(payer.address()).amount());
  }

  @Test
  void noPriceRaisesTheFeeAboveOneAlgo() throws IOException {
    for (long price : new long[] {10_000, 1L << 61, Long.MAX_VALUE}) {
      assertInstanceOf(Plan.Failed.class, planAtPrice(price));
    }
  }

  private static Plan planAtPrice(long feePerByte) throws IOException {
    TransactionParams congested = Congestion.params(algod.client(), feePerByte);
    return planner.plan(List.of(SampleApp.READ_BALANCES.call(payer, app, 17)), congested);
  }

  /** Returns a logic signature that costs about the given budget. */
  private static LogicSignature spinning(int budget, int padding) throws IOException {
    Bytes program =
        algod.compile(
            "#pragma version 12\nint "
                + Math.ceilDiv(budget, 4)
                + "\nnext:\nint 1; -; dup; bnz next\nint 1; return");
    return LogicSignature.of(Bytes.concatenate(program, Bytes.wrap(new byte[padding])));
  }

  private static GroupPlanner planner(Signer account, long fillerApp) {
    return new GroupPlanner(
        algod.client(), account, count -> SampleApp.ADD_BUDGET.call(account, fillerApp, count));
  }

  private static Plan.Ready run(Transaction call) throws IOException {
    return run(planner, call);
  }

  private static Plan.Ready run(GroupPlanner with, Transaction call) throws IOException {
    Plan.Ready plan = with.plan(List.of(call)).orThrow();
    List<Transaction> cheaper = new ArrayList<>(plan.group().transactions());
    int paying = cheaper.stream().map(Transaction::sender).toList().indexOf(payer);
    cheaper.set(paying, cheaper.get(paying).withFee(plan.fee() - 1));
    String refusal =
        assertThrows(
                AlgodException.Rejected.class,
                () -> algod.send(cheaper.toArray(Transaction[]::new)))
            .getMessage();
    assertTrue(refusal.contains("fee"), refusal);

    long before = algod.client().account(payer.address()).amount();
    long round = algod.client().sendAndWait(plan.signed()).getFirst().confirmedRound();
    assertEquals(before - plan.fee(), algod.client().account(payer.address()).amount());
    assertEquals(
        plan.signed().ids(),
        algod.client().block(round).transactions().stream().map(Block.Entry::id).toList());
    return plan;
  }

  private static void assertFails(String reason, Transaction call) throws IOException {
    Plan.Failed failed = assertInstanceOf(Plan.Failed.class, planner.plan(List.of(call)));
    assertTrue(failed.reason().contains(reason), failed::reason);
  }

  private static int size(Plan.Ready plan) {
    return plan.group().transactions().size();
  }
}
