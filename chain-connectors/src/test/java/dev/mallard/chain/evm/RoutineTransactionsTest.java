package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.RoutineWork.Progress;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.utils.Numeric;

/** Tests that routine transactions keep to their budget, and yield to deliveries. */
final class RoutineTransactionsTest {
  private static final BigInteger PLENTY = BigInteger.TEN.pow(18);

  @AutoClose private Anvil anvil;
  @AutoClose private ChainConnector chain;
  private TestBridge bridge;
  private DeliverySubmitter submitter;

  private static final class Allowance implements RoutineWork.Budget {
    private final BigInteger limit;
    private BigInteger spent = BigInteger.ZERO;

    Allowance(BigInteger limit) {
      this.limit = limit;
    }

    @Override
    public boolean tryReserve(BigInteger cost) {
      boolean fits = spent.add(cost).compareTo(limit) <= 0;
      spent = fits ? spent.add(cost) : spent;
      return fits;
    }

    @Override
    public void refund(BigInteger unspent) {
      spent = spent.subtract(unspent);
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    chain = bridge.connectorWithDefaultLimits(anvil.url());
    submitter = chain.submitter(bridge.incoming());
    anvil.stopMining();
  }

  private RoutineWork.Attempt call(RoutineWork.Budget budget) throws Exception {
    return call(chain, budget);
  }

  private static RoutineWork.Attempt call(ChainConnector through, RoutineWork.Budget budget)
      throws Exception {
    return through
        .routine()
        .orElseThrow()
        .call(TestBridge.OTHER_ADDRESS, Bytes.EMPTY, 50_000, budget);
  }

  private RoutineWork.Sent send(RoutineWork.Budget budget) throws Exception {
    return assertInstanceOf(RoutineWork.Sent.class, call(budget));
  }

  private long deliver() throws Exception {
    return assertInstanceOf(Submission.Sent.class, submitter.submit(bridge.delivery(1, 2))).nonce();
  }

  private long accepted() throws Exception {
    return chain.inbox(bridge.incoming(), chain.heads().latest().ref()).count();
  }

  private BigInteger balance() {
    return Numeric.decodeQuantity(
        anvil.rpc("eth_getBalance", TestBridge.KEY.getAddress(), "latest").asString());
  }

  @Test
  void aDeliveryIsMinedInTheSameBlockAsAFreshRoutineTransaction() throws Exception {
    RoutineWork.Sent sent = send(new Allowance(PLENTY));
    assertInstanceOf(RoutineWork.Postponed.class, call(new Allowance(PLENTY)));
    assertEquals(1, deliver());
    assertEquals(Progress.PENDING, sent.check());
    anvil.mine(1);
    assertEquals(2, accepted());
    assertEquals(Progress.SUCCEEDED, sent.check());
  }

  @Test
  void aDeliveryReplacesAStuckRoutineTransaction() throws Exception {
    RoutineWork.Sent sent = send(new Allowance(PLENTY));
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", "0x2540be400");
    anvil.mine(1);
    assertEquals(Progress.LOST, sent.check());
    assertEquals(0, deliver());
    anvil.mine(1);
    assertEquals(2, accepted());
  }

  @Test
  void aDeliveryMovesUpWhenTheRoutineTransactionBeforeItIsDropped() throws Exception {
    RoutineWork.Sent _ = send(new Allowance(PLENTY));
    String routine =
        anvil.rpc("eth_getBlockByNumber", "pending", false).at("/transactions/0").asString();
    Submission.Sent delivery =
        assertInstanceOf(Submission.Sent.class, submitter.submit(bridge.delivery(1, 2)));
    anvil.rpc("anvil_dropTransaction", routine);
    anvil.mine(TestBridge.FEES.bumpAfterBlocks());
    assertEquals(0, accepted());
    SubmissionStatus status = submitter.check(delivery);
    assertEquals(0, assertInstanceOf(SubmissionStatus.Pending.class, status).current().nonce());
    anvil.mine(1);
    assertEquals(2, accepted());
  }

  @Test
  void theBudgetCoversTheCostAndGetsBackWhatCannotBeSpent() throws Exception {
    assertEquals(new RoutineWork.OverBudget(), call(new Allowance(BigInteger.TEN)));
    Allowance budget = new Allowance(PLENTY);
    BigInteger before = balance();
    RoutineWork.Sent sent = send(budget);
    BigInteger reserved = budget.spent;
    anvil.mine(1);
    assertEquals(Progress.SUCCEEDED, sent.check());
    assertTrue(budget.spent.compareTo(reserved) < 0);
    assertTrue(budget.spent.compareTo(before.subtract(balance())) >= 0);
    assertEquals(1, deliver());
  }

  @Test
  void theBalanceOfTheLargestDeliveryIsKept() throws Exception {
    BridgeAddress key = BridgeAddress.fromHex(TestBridge.KEY.getAddress());
    BigInteger largest = chain.funds(key, 1).orElseThrow().delivery();
    anvil.rpc("anvil_setBalance", key.toHex(), Numeric.encodeQuantity(largest));
    Allowance budget = new Allowance(PLENTY);
    assertInstanceOf(RoutineWork.Postponed.class, call(budget));
    assertEquals(BigInteger.ZERO, budget.spent);
    assertEquals(0, deliver());
  }

  @Test
  void eachStreamKeepsItsShareOfTheBalance() throws Exception {
    DeliverySubmitter _ = chain.submitter(new StreamId(new RsmId(7003), chain.rsm()));
    BridgeAddress key = BridgeAddress.fromHex(TestBridge.KEY.getAddress());
    BigInteger largest = chain.funds(key, 1).orElseThrow().delivery();
    anvil.rpc("anvil_setBalance", key.toHex(), Numeric.encodeQuantity(largest.shiftLeft(1)));
    assertInstanceOf(RoutineWork.Postponed.class, call(new Allowance(PLENTY)));
  }

  @Test
  void aRejectedTransactionStaysChargedBecauseItCanStillBeMined() throws Exception {
    try (MisbehavingRpc proxy = MisbehavingRpc.inFrontOf(anvil);
        ChainConnector proxied = bridge.connectorWithDefaultLimits(proxy.url())) {
      proxy.inject((method, _, response) -> {
        if (method.equals("eth_sendRawTransaction")) {
          response.putObject("error").put("message", "insufficient funds");
        }
      });
      Allowance budget = new Allowance(PLENTY);
      BigInteger before = balance();
      assertInstanceOf(RoutineWork.Postponed.class, call(proxied, budget));
      anvil.mine(1);
      assertTrue(balance().compareTo(before) < 0);
      assertTrue(budget.spent.compareTo(before.subtract(balance())) >= 0);
    }
  }

  @Test
  void attemptsWithOneNonceAreChargedOnce() throws Exception {
    try (MisbehavingRpc proxy = MisbehavingRpc.inFrontOf(anvil);
        ChainConnector proxied = bridge.connectorWithDefaultLimits(proxy.url())) {
      proxy.refuse(_ -> true, "insufficient funds");
      Allowance first = new Allowance(PLENTY);
      Allowance second = new Allowance(PLENTY);
      for (Allowance budget : List.of(first, second, first)) {
        assertInstanceOf(RoutineWork.Postponed.class, call(proxied, budget));
      }
      assertEquals(second.spent, first.spent);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFalseCountHidesNoLaterPayout(boolean isFirstResponse) throws Exception {
    BridgeAddress tokens = TestBridge.OTHER_ADDRESS;
    AtomicLong count = new AtomicLong(isFirstResponse ? 1_000_000 : 1);
    AtomicLong delayed = new AtomicLong(1);
    try (MisbehavingRpc proxy = MisbehavingRpc.inFrontOf(anvil);
        ChainConnector proxied =
            TestBridge.connector(
                bridge.options(List.of(proxy.url()), RpcLimits.DEFAULT, Optional.of(tokens)))) {
      // Models a TokenBridge in which every field of an existing payout is 1.
      proxy.inject((method, params, response) -> {
        if (method.equals("eth_call") && params.at("/0/to").asString().equals(tokens.toHex())) {
          String arguments = params.at("/0/data").asString().substring(10);
          boolean isAbsent =
              arguments.length() == 64 && Long.parseLong(arguments, 16) > delayed.get();
          long word = arguments.isEmpty() ? count.get() : isAbsent ? 0 : 1;
          response.put("result", "0x" + String.format(Locale.ROOT, "%064x", word).repeat(8));
        }
      });
      RoutineWork work = proxied.routine().orElseThrow();
      RoutineWork.Payouts _ = work.payouts(proxied.heads());
      count.set(1_000_000);
      RoutineWork.Payouts _ = work.payouts(proxied.heads());
      delayed.set(3);
      count.set(3);
      RoutineWork.Payouts listed = work.payouts(proxied.heads());
      assertEquals(3, listed.waiting().size());
      assertTrue(listed.isComplete());
    }
  }

  @Test
  void nothingIsSentThatADeliveryCouldNotOutbid() throws Exception {
    BigInteger half = TestBridge.FEES.feePerGasMax().shiftRight(1);
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0xffffffffffffffffffffff");
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", Numeric.encodeQuantity(half));
    anvil.mine(1);
    assertInstanceOf(RoutineWork.Postponed.class, call(new Allowance(PLENTY)));
    assertEquals(0, deliver());
  }

  @Test
  void aRefusalNamesTheContractsError() throws Exception {
    // This code reverts with the selector of PaymentFailed(address).
    anvil.rpc("anvil_setCode", TestBridge.OTHER_ADDRESS.toHex(), "0x6336899e486000526004601cfd");
    assertEquals(
        new RoutineWork.Refused("its simulation fails: PaymentFailed"),
        call(new Allowance(PLENTY)));
  }

  @Test
  void aRefusalKeepsTheTextOfARequire() throws Exception {
    // This code reverts with Error("no").
    anvil.rpc(
        "anvil_setCode",
        TestBridge.OTHER_ADDRESS.toHex(),
        "0x6308c379a060005260206020526002604052616e6f60f01b6060526064601cfd");
    String reason =
        assertInstanceOf(RoutineWork.Refused.class, call(new Allowance(PLENTY))).reason();
    assertTrue(reason.endsWith(": no"), reason);
  }

  @Test
  void aCallAboveItsGasBoundIsNotSent() throws Exception {
    anvil.rpc("anvil_setCode", TestBridge.OTHER_ADDRESS.toHex(), "0x5b600056"); // An endless loop.
    assertInstanceOf(RoutineWork.Refused.class, call(new Allowance(PLENTY)));
    assertEquals(0, deliver());
  }
}
