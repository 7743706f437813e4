package dev.mallard.chain.evm.internal.tx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.MisbehavingRpc;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.transaction.type.Transaction1559;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests transactions of commands and of a node's duties on a chain whose minimum price or minimum
 * gas is above what they would first offer.
 */
final class RisingMinimumsTest {
  private static final RsmId CHAIN = new RsmId(7001);
  private static final long GWEI = 1_000_000_000;

  private final List<Fees> offered = new CopyOnWriteArrayList<>();
  private Instant now = Instant.now();

  /** Whether the last offer was dropped. Only then does a command's clock run fast. */
  private volatile boolean isDropped;

  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc proxy;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, CHAIN.value());
    anvil.fund(TestBridge.KEY.getAddress());
    proxy = MisbehavingRpc.inFrontOf(anvil);
  }

  private void report(long baseFee, long tip, long gasPrice) {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_maxPriorityFeePerGas")) {
        response.put("result", RpcCall.quantity(tip));
      } else if (method.equals("eth_gasPrice")) {
        response.put("result", RpcCall.quantity(gasPrice));
      } else if (method.equals("eth_getBlockByNumber")
          && response.get("result") instanceof ObjectNode block) {
        block.put("baseFeePerGas", RpcCall.quantity(baseFee));
      }
    });
  }

  /** Confirms, but does not relay, a transaction that pays less than the minimum. */
  private void dropBelow(long minimum, long baseFee) {
    proxy.refuse(
        sent -> {
          Transaction1559 typed = (Transaction1559) sent.getTransaction();
          Fees fees = new Fees(typed.getMaxPriorityFeePerGas(), typed.getMaxFeePerGas());
          offered.add(fees);
          isDropped =
              Math.min(fees.feePerGas().longValue(), baseFee + fees.priorityFee().longValue())
                  < minimum;
          return isDropped;
        },
        "Known transaction");
  }

  private NonceQueue queue(ChainProfile profile) {
    return new NonceQueue(
        RpcPool.of(CHAIN, List.of(proxy.url()), profile),
        new SenderAccount(CHAIN.value(), new CredentialsSigner(TestBridge.KEY)),
        profile.fees(12_000_000),
        profile,
        () -> now);
  }

  private static DeliveryCall call(long gas) {
    return new DeliveryCall(TestBridge.OTHER_ADDRESS, Optional.empty(), 0, "0x", gas);
  }

  private static Submission.Sent send(NonceQueue queue, long gas) throws IOException {
    return send(queue, call(gas));
  }

  private static Submission.Sent send(NonceQueue queue, DeliveryCall call) throws IOException {
    return assertInstanceOf(Submission.Sent.class, queue.send(call).submission().orElseThrow());
  }

  private SubmissionStatus.Mined pay(Runnable afterPricing) throws IOException {
    TransactionTemplate payment =
        new TransactionTemplate(TestBridge.OTHER_ADDRESS.toHex(), BigInteger.ONE, "0x", 21_000);
    TimedWait wait =
        new TimedWait(
            Duration.ofMinutes(5), _ -> {}, () -> now = now.plusMillis(isDropped ? 10_000 : 100));
    return new EvmNode(proxy.url())
        .transactions(CHAIN)
        .transact(new CredentialsSigner(TestBridge.KEY), 0, payment, _ -> afterPricing.run(), wait);
  }

  private static Fees fees(long tip, long feePerGas) {
    return new Fees(BigInteger.valueOf(tip), BigInteger.valueOf(feePerGas));
  }

  private void setBalance(long wei) {
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), RpcCall.quantity(wei));
  }

  /** Lets the queue stall once, and returns the transaction's status after that. */
  private SubmissionStatus stall(NonceQueue queue, Submission.Sent sent) throws IOException {
    now = now.plus(NonceQueue.BLOCKS_TIMEOUT);
    return queue.check(sent);
  }

  /** Mines blocks without a transaction, and returns its status after that. */
  private SubmissionStatus passOver(NonceQueue queue, Submission.Sent sent) throws IOException {
    anvil.mine(3);
    return stall(queue, sent);
  }

  private void useBaseFee(long wei) {
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", RpcCall.quantity(wei));
    anvil.mine(1);
  }

  @Test
  void commandsAndNodesPayASmallMinimumAtOnceEvenIfTheBaseFeeFalls() throws IOException {
    useBaseFee(400);
    report(400, 0, 1000);
    dropBelow(1000, 350);
    assertTrue(pay(() -> {}).success());
    Submission.Sent _ = send(queue(ChainProfile.NONE), 21_000);
    assertEquals(List.of(fees(700, 1500), fees(700, 1500)), offered);
  }

  /** Besu reports the median price of recent legacy transactions, even if there was only one. */
  @Test
  void aHighGasPriceIsNotPaidWhileTheSuggestedTipSuffices() throws IOException {
    report(GWEI, 1000, 500 * GWEI);
    dropBelow(0, 0);
    assertTrue(pay(() -> {}).success());
    Submission.Sent _ = send(queue(ChainProfile.NONE), 21_000);
    Fees expected = fees(1000, 2 * GWEI + 1000);
    assertEquals(List.of(expected, expected), offered);
  }

  @Test
  void commandsAndNodesPayAHighMinimumAtTheFirstStall() throws IOException {
    report(4 * GWEI, 0, 10 * GWEI);
    dropBelow(10 * GWEI, 3_500_000_000L);
    assertTrue(pay(() -> anvil.mine(3)).success());
    NonceQueue queue = queue(ChainProfile.NONE);
    SubmissionStatus _ = passOver(queue, send(queue, 21_000));
    Fees first = fees(0, 8 * GWEI);
    Fees second = fees(7 * GWEI, 15 * GWEI);
    assertEquals(List.of(first, second, first, second), offered);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutBlocksAHighGasPriceIsPaidAfterTheFirstTimeout(boolean isCommand) throws IOException {
    report(GWEI, 0, 100 * GWEI);
    dropBelow(100 * GWEI, GWEI);
    if (isCommand) {
      assertTrue(pay(() -> {}).success());
    } else {
      NonceQueue queue = queue(ChainProfile.NONE);
      Submission.Sent sent = send(queue, 21_000);
      SubmissionStatus _ = stall(queue, sent);
    }
    assertEquals(List.of(fees(0, 2 * GWEI), fees(99_250_000_000L, 101_250_000_000L)), offered);
  }

  @Test
  void fundsCountAHighMinimumOnceAResendHasNeededIt() throws IOException {
    report(4 * GWEI, 0, 10 * GWEI);
    dropBelow(10 * GWEI, 4 * GWEI);
    NonceQueue queue = queue(ChainProfile.NONE);
    Submission.Sent sent = send(queue, 21_000);
    anvil.stopMining();
    SubmissionStatus _ = stall(queue, sent);
    assertEquals(8 * GWEI, fundedFeePerGas(queue), "a short halt shows no minimum");
    anvil.rpc("anvil_dropAllTransactions");
    SubmissionStatus _ = passOver(queue, sent);
    assertEquals(15 * GWEI, fundedFeePerGas(queue));
    report(4 * GWEI, 0, 4 * GWEI);
    assertEquals(8 * GWEI, fundedFeePerGas(queue));
    report(4 * GWEI, 0, 500 * GWEI);
    assertEquals(8 * GWEI, fundedFeePerGas(queue));
  }

  private static long fundedFeePerGas(NonceQueue queue) throws IOException {
    return queue.funds(TestBridge.OTHER_ADDRESS, 1).delivery().longValueExact() / queue.gasMax();
  }

  @Test
  void theProbeWarnsOfAMinimumThatAFirstOfferDoesNotPay() throws IOException {
    assertEquals("[]", probeWarnings(ChainProfile.NONE));
    report(400, 0, 1000);
    assertEquals("[]", probeWarnings(ChainProfile.NONE));
    report(GWEI, 0, 10 * GWEI);
    String warnings = probeWarnings(ChainProfile.NONE);
    assertTrue(warnings.contains("tip-wei-min = 10000000000"), warnings);
    assertTrue(warnings.contains("--wei-per-gas"), warnings);
    assertEquals("[]", probeWarnings(ChainProfile.NONE.with(ProfileKey.TIP_WEI_MIN, 10 * GWEI)));
  }

  private String probeWarnings(ChainProfile profile) throws IOException {
    return new EvmNode(proxy.url(), profile).probe(false).warnings().toString();
  }

  @Test
  void anUnderpricedTipRisesByNoShareOfAHighGasPrice() throws IOException {
    report(GWEI, 0, 500 * GWEI);
    List<Long> tips = new CopyOnWriteArrayList<>();
    proxy.refuse(
        sent -> {
          tips.add(((Transaction1559) sent.getTransaction()).getMaxPriorityFeePerGas().longValue());
          return tips.size() == 1;
        },
        "transaction underpriced");
    Submission.Sent _ = send(queue(ChainProfile.NONE), 21_000);
    assertEquals(List.of(0L, 2 * GWEI / 32), tips);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedLookUpNeitherHidesARefusalNorGivesUpATransaction(boolean isRefusalFinal)
      throws IOException {
    anvil.stopMining();
    NonceQueue queue = queue(ChainProfile.NONE);
    Submission.Sent sent = send(queue, 21_000);
    anvil.rpc("anvil_dropAllTransactions");
    proxy.refuse(any -> true, isRefusalFinal ? "intrinsic gas too low" : "insufficient funds");
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getTransactionByHash")) {
        response.putObject("error").put("code", -32601).put("message", "method not found");
      }
    });
    if (isRefusalFinal) {
      assertInstanceOf(SubmissionStatus.Dropped.class, stall(queue, sent));
      return;
    }
    for (int round = 0; round < 3; round++) {
      assertInstanceOf(SubmissionStatus.Pending.class, stall(queue, sent));
    }
  }

  @Test
  void aSilentMinimumIsPaidOnlyWithinTheBound() throws IOException {
    report(GWEI, 0, 10 * GWEI);
    dropBelow(10 * GWEI, GWEI);
    NonceQueue queue = queue(ChainProfile.NONE.with(ProfileKey.FEE_WEI_MAX, 5 * GWEI));
    SubmissionStatus _ = passOver(queue, send(queue, 21_000));
    assertEquals(BigInteger.valueOf(5 * GWEI), offered.getLast().feePerGas());
  }

  @Test
  void anUnaffordableGasPriceLeavesTheSuggestedTip() throws IOException {
    useBaseFee(7);
    setBalance(21_000 * 10_000);
    report(7, 1000, GWEI);
    dropBelow(1100, 7);
    assertTrue(pay(() -> {}).success());
    NonceQueue queue = queue(ChainProfile.NONE);
    SubmissionStatus _ = stall(queue, send(queue, 21_000));
    Fees first = fees(1000, 1014);
    Fees bumped = fees(1126, 1141);
    assertEquals(List.of(first, bumped, first, bumped), offered);
  }

  /** A higher price would raise Besu's next {@code eth_gasPrice}, and so the next offer. */
  @Test
  void aLegacyTransactionPaysNoMoreThanTheMinimum() throws IOException {
    report(400, 0, 1000);
    List<BigInteger> prices = new CopyOnWriteArrayList<>();
    proxy.refuse(sent -> prices.add(sent.getGasPrice()), "Known transaction");
    Submission.Sent _ =
        send(queue(ChainProfile.NONE.with(ProfileKey.TRANSACTION_TYPE, "legacy")), 21_000);
    assertEquals(List.of(BigInteger.valueOf(1000)), prices);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPooledTransactionIsNotGivenUp(boolean isPendingNonceHidden) throws IOException {
    anvil.stopMining();
    NonceQueue queue = queue(ChainProfile.NONE);
    Submission.Sent sent = send(queue, 21_000);
    proxy.refuse(any -> true, isPendingNonceHidden ? "insufficient funds" : "no gas today");
    proxy.inject((method, params, response) -> {
      if (isPendingNonceHidden && method.equals("eth_getTransactionCount")) {
        response.put("result", "0x0");
      } else if (!isPendingNonceHidden && method.equals("eth_getTransactionByHash")) {
        response.putNull("result");
      }
    });
    for (int round = 0; round < 3; round++) {
      assertInstanceOf(SubmissionStatus.Pending.class, stall(queue, sent));
    }
  }

  @Test
  void anAccountThatCannotOutbidAHiddenPoolIsToldToFundItself() throws IOException {
    NonceQueue queue = queue(ChainProfile.NONE);
    report(GWEI, 0, GWEI);
    setBalance(21_000 * 2 * GWEI);
    proxy.refuse(any -> true, "replacement transaction underpriced");
    assertEquals(Optional.empty(), queue.send(call(21_000)).submission());
    assertInstanceOf(
        Submission.CannotPay.class, queue.send(call(21_000)).submission().orElse(null));
  }

  @Test
  void theDeliveriesBehindOneThatIsGivenUpAreAbandoned() throws IOException {
    anvil.stopMining();
    NonceQueue queue = queue(ChainProfile.NONE);
    StreamId stream = new StreamId(new RsmId(7002), CHAIN);
    queue.connect(stream);
    LongFunction<DeliveryCall> delivery =
        index ->
            new DeliveryCall(TestBridge.OTHER_ADDRESS, Optional.of(stream), index, "0x", 21_000);
    Submission.Sent _ = send(queue, delivery.apply(1));
    Submission.Sent second = send(queue, delivery.apply(2));
    anvil.rpc("anvil_dropAllTransactions");
    proxy.refuse(any -> true, "intrinsic gas too low");
    assertInstanceOf(SubmissionStatus.Pending.class, stall(queue, second));
    proxy.clearFaults();
    now = now.plus(NonceQueue.BLOCKS_TIMEOUT);
    assertInstanceOf(
        Submission.NotYet.class, queue.send(delivery.apply(3)).submission().orElseThrow());
    assertInstanceOf(SubmissionStatus.Dropped.class, queue.check(second));
  }

  @Test
  void aGasPriceThatIsTheNextBaseFeePlusTheTipRaisesNoTip() throws IOException {
    report(80 * GWEI, GWEI, 91 * GWEI);
    dropBelow(0, 0);
    assertTrue(pay(() -> {}).success());
    assertEquals(BigInteger.valueOf(GWEI), offered.getFirst().priorityFee());
  }

  /** The first fee cap is over twice a new one, which otherwise ends a command's fee bumps. */
  @Test
  void aCommandRaisesItsTipWhenTheBaseFeeFallsBelowTheMinimum() throws IOException {
    report(20 * GWEI, 0, 20 * GWEI);
    dropBelow(10 * GWEI, GWEI);
    Runnable fall =
        () -> {
          report(GWEI, 0, 10 * GWEI);
          anvil.mine(3);
        };
    assertTrue(pay(fall).success());
    assertEquals(2, offered.size());
  }

  @Test
  void aRefusedCallThatNoCallerChecksBlocksNoLaterOne() throws IOException {
    anvil.stopMining();
    NonceQueue queue = queue(ChainProfile.NONE);
    Submission.Sent _ = send(queue, 21_000);
    anvil.rpc("anvil_dropAllTransactions");
    proxy.refuse(sent -> sent.getGasLimit().longValue() < 30_000, "intrinsic gas too low");
    Submission.Sent later = send(queue, 30_000);
    for (int round = 0; round < 2; round++) {
      now = now.plus(NonceQueue.BLOCKS_TIMEOUT);
      assertInstanceOf(SubmissionStatus.Pending.class, queue.check(later));
    }
    anvil.mine(1);
    assertInstanceOf(SubmissionStatus.Mined.class, queue.check(later));
  }

  @Test
  void theFeesOfAnOfferAtAHigherPriceDoNotMakeTheNextOneUnaffordable() throws IOException {
    NonceQueue queue = queue(ChainProfile.NONE);
    report(400 * GWEI, GWEI, 401 * GWEI);
    proxy.refuse(any -> true, "no gas today");
    assertEquals(Optional.empty(), queue.send(call(21_000)).submission());
    proxy.clearFaults();
    setBalance(210_000 * GWEI);
    assertEquals(0, send(queue, 21_000).nonce());
  }

  @Test
  void aFreeTransactionAdoptsThePriceThatALaterOneHadToPay() throws IOException {
    NonceQueue queue = queue(ChainProfile.NONE);
    report(0, 0, 0);
    dropBelow(1, 0);
    Submission.Sent free = send(queue, 21_000);
    proxy.refuse(
        sent -> ((Transaction1559) sent.getTransaction()).getMaxFeePerGas().longValue() < 2 * GWEI,
        "transaction underpriced");
    anvil.stopMining();
    Submission.Sent _ = send(queue, 21_000);
    dropBelow(1, 0);
    now = now.plus(NonceQueue.BLOCKS_TIMEOUT);
    assertInstanceOf(SubmissionStatus.Pending.class, queue.check(free));
    anvil.mine(1);
    assertInstanceOf(SubmissionStatus.Mined.class, queue.check(free));
  }

  @Test
  void withoutABaseFeeOrATipAHighGasPriceIsPaidAtOnce() throws IOException {
    report(0, 0, 5 * GWEI);
    dropBelow(5 * GWEI, 0);
    Submission.Sent _ = send(queue(ChainProfile.NONE), 21_000);
    assertEquals(List.of(fees(5 * GWEI, 5 * GWEI)), offered);
    assertEquals(5 * GWEI, new EvmNode(proxy.url()).transactions(CHAIN).feePerGas().longValue());
  }
}
