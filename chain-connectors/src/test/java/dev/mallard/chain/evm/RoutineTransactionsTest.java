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
import java.math.BigInteger;
import java.nio.file.Path;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    return chain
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
  void nothingIsSentThatADeliveryCouldNotOutbid() throws Exception {
    BigInteger half = TestBridge.FEES.feePerGasMax().shiftRight(1);
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0xffffffffffffffffffffff");
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", Numeric.encodeQuantity(half));
    anvil.mine(1);
    assertInstanceOf(RoutineWork.Postponed.class, call(new Allowance(PLENTY)));
    assertEquals(0, deliver());
  }

  @Test
  void aCallAboveItsGasBoundIsNotSent() throws Exception {
    anvil.rpc("anvil_setCode", TestBridge.OTHER_ADDRESS.toHex(), "0x5b600056"); // An endless loop.
    assertInstanceOf(RoutineWork.Refused.class, call(new Allowance(PLENTY)));
    assertEquals(0, deliver());
  }
}
