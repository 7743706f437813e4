package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.kit.Submissions;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests delivery transactions that are dropped, stuck, unaffordable, or made redundant by another
 * replica's delivery ([DLV-3]).
 */
@Tag("DLV-3")
final class SubmitterTest {
  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;
  @AutoClose private ChainConnector chain;
  private DeliverySubmitter submitter;
  private Submissions submissions;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    chain = bridge.connectorWithDefaultLimits(proxy.url());
    submitter = chain.submitter(bridge.incoming());
    submissions = new Submissions(submitter);
  }

  private long minedCount() {
    return Long.decode(
        anvil.rpc("eth_getTransactionCount", TestBridge.KEY.getAddress(), "latest").stringValue());
  }

  private JsonNode transaction(Submission.Sent sent) {
    return anvil.rpc("eth_getTransactionByHash", sent.transaction().toHex());
  }

  private Submission.Sent pending(Submission.Sent sent) throws Exception {
    return assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent)).current();
  }

  @Test
  void droppedTransactionIsSentAgain() throws Exception {
    anvil.stopMining();
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    assertEquals(sent, pending(sent));
    anvil.rpc("anvil_dropTransaction", sent.transaction().toHex());
    assertEquals(sent, pending(sent), "it may only be late");
    anvil.mine(2);
    Submission.Sent again = pending(sent);
    assertEquals(sent.nonce(), again.nonce());
    anvil.mine(1);
    assertTrue(submissions.mined(again).success());
  }

  @Test
  void unminedTransactionIsReplacedAtARaisedFee() throws Exception {
    anvil.stopMining();
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    BigInteger offered = Numeric.decodeQuantity(fee(sent));
    mineEmptyBlocks(2);
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", Numeric.encodeQuantity(offered.shiftLeft(2)));
    mineEmptyBlocks(1);
    Submission.Sent replaced = pending(sent);
    assertNotEquals(sent.transaction(), replaced.transaction());
    assertEquals(sent.nonce(), replaced.nonce());
    BigInteger raised = Numeric.decodeQuantity(fee(replaced));
    assertTrue(
        raised.multiply(BigInteger.valueOf(8)).compareTo(offered.multiply(BigInteger.valueOf(9)))
            >= 0,
        offered + " to " + raised);
    assertEquals(replaced, pending(replaced), "not raised again before its time");
    assertEquals(replaced, pending(sent), "the old hash leads to the new one");
    anvil.mine(1);
    SubmissionStatus.Mined mined = submissions.mined(replaced);
    assertTrue(mined.success());
    assertEquals(1, minedCount());
  }

  /**
   * Mines blocks whose gas limit is too low for any transaction, so that pending transactions stay
   * pending.
   */
  private void mineEmptyBlocks(int blocks) {
    anvil.rpc("evm_setBlockGasLimit", "0x5000");
    anvil.mine(blocks);
    anvil.rpc("evm_setBlockGasLimit", "0x1c9c380");
  }

  @Test
  void transactionEvictedByAHigherBaseFeeIsResentAtTheNewPrice() throws Exception {
    anvil.stopMining();
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    BigInteger offered = Numeric.decodeQuantity(fee(sent));
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", Numeric.encodeQuantity(offered.shiftLeft(1)));
    anvil.mine(2);
    Submission.Sent again = pending(sent);
    assertTrue(Numeric.decodeQuantity(fee(again)).compareTo(offered.shiftLeft(1)) > 0);
    anvil.mine(1);
    assertTrue(submissions.mined(again).success());
  }

  private String fee(Submission.Sent sent) {
    return transaction(sent).get("maxFeePerGas").stringValue();
  }

  /**
   * Geth reports a revert without a reason when gas runs out inside a call that the Inbox makes.
   */
  @Test
  void aRevertWithoutAReasonMeansTheDeliveryIsTooLarge() throws Exception {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas")) {
        response.remove("result");
        response.putObject("error").put("code", 3).put("message", "execution reverted");
      }
    });
    assertInstanceOf(Submission.TooLarge.class, submitter.submit(bridge.delivery(1, 2)));
  }

  /**
   * A chain may raise its gas costs above those that {@link DeliveryCost} assumes. A delivery of a
   * single bundle cannot be split, so it must then be sent with the higher gas that the endpoint
   * estimates.
   */
  @Test
  void aSingleBundleMayExceedTheGasModel() throws Exception {
    long modelGas = DeliveryCost.gas(bridge.delivery(1, 1));
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas")) {
        response.put("result", "0x" + Long.toHexString(2 * modelGas));
      }
    });
    Submission.Sent sent =
        assertInstanceOf(Submission.Sent.class, submitter.submit(bridge.delivery(1, 1)));
    long gas = Long.decode(transaction(sent).get("gas").stringValue());
    assertTrue(gas > 2 * modelGas, gas + " for " + modelGas);
  }

  @Test
  void nonceFollowsTransactionsThatOthersSendWithTheSameKey() throws Exception {
    assertEquals(0, submissions.sent(bridge.delivery(1, 1)).nonce());
    sendWithSameKey(1, 5_000_000_000L);
    sendWithSameKey(2, 5_000_000_000L);
    Submission.Sent next = submissions.sent(bridge.delivery(2, 2));
    assertEquals(3, next.nonce());
    assertTrue(submissions.mined(next).success());
  }

  @Test
  void nonceTakenBetweenReadingAndSendingIsReadAgain() throws Exception {
    AtomicInteger sends = new AtomicInteger();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getTransactionCount")
          && params.toString().contains("pending")
          && sends.getAndIncrement() == 0) {
        response.put("result", "0x0");
      }
    });
    sendWithSameKey(0, 5_000_000_000L);
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    assertEquals(1, sent.nonce());
    assertTrue(submissions.mined(sent).success());
  }

  private void sendWithSameKey(long nonce, long feePerGas) {
    RawTransaction transaction =
        RawTransaction.createTransaction(
            anvil.chainId(),
            BigInteger.valueOf(nonce),
            BigInteger.valueOf(21_000),
            TestBridge.OTHER_ADDRESS.toHex(),
            BigInteger.ONE,
            "",
            BigInteger.valueOf(feePerGas),
            BigInteger.valueOf(feePerGas));
    byte[] signed = TransactionEncoder.signMessage(transaction, TestBridge.KEY);
    anvil.rpc("eth_sendRawTransaction", Numeric.toHexString(signed));
  }

  @Test
  void lostResponseCausesNoSecondTransaction() throws Exception {
    anvil.stopMining();
    AtomicInteger sends = new AtomicInteger();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_sendRawTransaction") && sends.getAndIncrement() == 0) {
        proxy.inject(MisbehavingRpc.Fault.ANSWER_LOST);
        response.putObject("error").put("message", "proxy: upstream lost");
        response.remove("result");
      }
    });
    assertThrows(ChainUnavailableException.class, () -> submitter.submit(bridge.delivery(1, 1)));
    proxy.clearFaults();
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    assertEquals(0, sent.nonce());
    anvil.mine(1);
    assertTrue(submissions.mined(sent).success());
    assertEquals(1, minedCount());
  }

  @Test
  void deliveryOvertakenByAnotherReplicaIsNotPaidFor() throws Exception {
    submissions.mined(bridge.delivery(1, 2));
    long before = minedCount();
    assertInstanceOf(Submission.AlreadyDelivered.class, submitter.submit(bridge.delivery(1, 2)));
    assertEquals(before, minedCount());
  }

  @Test
  void theDeliveryAfterAReplacedTransactionReverts() throws Exception {
    anvil.stopMining();
    Submission.Sent one = submissions.sent(bridge.delivery(1, 1));
    Submission.Sent two = submissions.sent(bridge.delivery(2, 2));
    sendWithSameKey(one.nonce(), 50_000_000_000L);
    anvil.mine(1);
    assertEquals(one, pending(one), "the receipt may only be late");
    anvil.mine(2);
    assertInstanceOf(SubmissionStatus.Dropped.class, submitter.check(one));
    assertEquals(false, submissions.mined(two).success());
  }

  @Test
  void emptyAccountIsReportedWithARemedy() throws Exception {
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0x10");
    Submission.CannotPay cannot =
        assertInstanceOf(Submission.CannotPay.class, submitter.submit(bridge.delivery(1, 1)));
    assertTrue(cannot.reason().contains(TestBridge.KEY.getAddress()), cannot.reason());
    assertTrue(cannot.reason().contains("fund account"), cannot.reason());
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0xde0b6b3a7640000");
    assertTrue(submissions.mined(bridge.delivery(1, 1)).success());
  }

  @Test
  void deliveryThatNeedsMoreGasThanATransactionMayHaveCostsNothing() throws Exception {
    long before = minedCount();
    Submission.TooLarge large =
        assertInstanceOf(Submission.TooLarge.class, submitter.submit(bridge.delivery(1, 1500)));
    assertTrue(large.gasNeeded() > large.gasMax(), large.toString());
    assertEquals(before, minedCount());
  }

  /** A rollup that charges data as gas can exceed both the gas model and the configured maximum. */
  @Test
  void aSingleBundleThatIsTooLargeNamesTheGasThatItNeeds() throws Exception {
    long needed = 90_000_000;
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas") && params.get(0).has("gas")) {
        response.remove("result");
        response
            .putObject("error")
            .put("code", -32000)
            .put("message", "gas required exceeds allowance");
      } else if (method.equals("eth_estimateGas")) {
        response.put("result", "0x" + Long.toHexString(needed));
      }
    });
    Submission.TooLarge large =
        assertInstanceOf(Submission.TooLarge.class, submitter.submit(bridge.delivery(1, 1)));
    assertEquals(needed, large.gasNeeded());
  }

  @Test
  void gasModelExceedsTheGasUsed() throws Exception {
    SubmissionStatus.Mined mined = submissions.mined(bridge.delivery(1, 10));
    assertTrue(mined.gasUsed() < DeliveryCost.gas(bridge.delivery(1, 10)));
  }

  @Test
  void transactionLeftByAnEarlierRunDoesNotBlockForEver() throws Exception {
    anvil.stopMining();
    sendWithSameKey(0, 2_000_000_000L);
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    assertEquals(1, sent.nonce());
    mineEmptyBlocks(2);
    assertEquals(0, minedCount(), "the first one is stuck and blocks ours");
    Submission.Sent moved = pending(sent);
    assertEquals(0, moved.nonce());
    anvil.mine(2);
    assertTrue(submissions.mined(moved).success());
  }

  @Test
  @Tag("G-2")
  void transactionOfAnEarlierRunCanBeFollowed() throws Exception {
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    submissions.mined(sent); // anvil may mine after it has responded.
    DeliverySubmitter restarted = chain.submitter(bridge.incoming());
    assertInstanceOf(SubmissionStatus.Mined.class, restarted.check(sent));
    Submission.Sent never = new Submission.Sent(dev.mallard.stake.Hash32.ZERO, 9);
    assertInstanceOf(SubmissionStatus.Dropped.class, restarted.check(never));
  }

  @Test
  void gasIsPaidByTheSignersAccount() throws Exception {
    Submission.Sent sent = submissions.sent(bridge.delivery(1, 1));
    assertEquals(
        Map.of("from", TestBridge.KEY.getAddress(), "type", "0x2"),
        Map.of(
            "from",
            transaction(sent).get("from").stringValue(),
            "type",
            transaction(sent).get("type").stringValue()));
  }
}
