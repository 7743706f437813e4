package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Fence;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a stream that has several delivery transactions pending at once ([DLV-2]). */
@Tag("DLV-2")
final class PendingDeliveriesTest {
  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;
  @AutoClose private ChainConnector chain;
  private DeliverySubmitter submitter;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    chain = bridge.connectorWithDefaultLimits(proxy.url());
    submitter = chain.submitter(bridge.incoming());
    anvil.stopMining();
  }

  /** Submits entries {@code from..to}, two in each delivery. */
  private List<Submission.Sent> submit(long from, long to) throws Exception {
    List<Submission.Sent> sent = new ArrayList<>();
    for (long first = from; first < to; first += 2) {
      Submission submission = submitter.submit(bridge.delivery(first, first + 1));
      sent.add(assertInstanceOf(Submission.Sent.class, submission));
    }
    return sent;
  }

  private long accepted() throws Exception {
    return chain.inbox(bridge.incoming(), chain.heads().latest().ref()).count();
  }

  private static List<Long> nonces(List<Submission.Sent> sent) {
    return sent.stream().map(Submission.Sent::nonce).toList();
  }

  private void requireSuccess(List<Submission.Sent> sent) throws Exception {
    for (Submission.Sent transaction : sent) {
      assertTrue(new Submissions(submitter).mined(transaction).success());
    }
  }

  @Test
  void fiveDeliveriesAreMinedInOneBlock() throws Exception {
    List<Submission.Sent> sent = submit(1, 10);
    assertEquals(List.of(0L, 1L, 2L, 3L, 4L), nonces(sent));
    anvil.mine(1);
    assertEquals(10, accepted());
    requireSuccess(sent);
  }

  @Test
  void aSuccessorKeepsThePendingNonces() throws Exception {
    proxy.inject(hiddenPool(anvil));
    List<Submission.Sent> sent = submit(1, 4);
    submitter = submitter.successor().orElseThrow();
    chain.dropCaches();
    assertEquals(new SubmissionStatus.Pending(sent.getFirst()), submitter.check(sent.getFirst()));
    assertEquals(List.of(2L), nonces(submit(5, 6)));
    anvil.mine(1);
    assertEquals(6, accepted());
    requireSuccess(sent);
  }

  @Test
  void aCallThatIsAbandonedDuringItsSimulationSendsNothing() throws Exception {
    Fence fence = new Fence();
    proxy.inject((method, _, _) -> {
      if (method.equals("eth_estimateGas")) {
        fence.close();
      }
    });
    Delivery delivery = bridge.delivery(1, 2);
    assertThrows(Fence.ClosedError.class, () -> fence.run(() -> submitter.submit(delivery)));
    anvil.mine(1);
    assertEquals(0, accepted());
    assertEquals(List.of(0L), nonces(submit(1, 2)));
  }

  @Test
  void aTransactionDroppedFromTheMiddleIsResent() throws Exception {
    List<Submission.Sent> sent = submit(1, 10);
    anvil.rpc("anvil_dropTransaction", sent.get(2).transaction().toHex());
    anvil.mine(1);
    assertEquals(4, accepted());
    submitter.check(sent.get(2));
    anvil.mine(2);
    submitter.check(sent.get(2));
    anvil.mine(1);
    assertEquals(10, accepted());
    requireSuccess(sent);
  }

  /**
   * Simulates a restart of the chain node, both with a visible transaction pool and with a hidden
   * one.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allTransactionsAreResentAfterThePoolDropsThem(boolean isHidden) throws Exception {
    if (isHidden) {
      proxy.inject(hiddenPool(anvil));
    }
    List<Submission.Sent> sent = submit(1, 6);
    anvil.rpc("anvil_dropAllTransactions");
    anvil.mine(2);
    assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent.getFirst()));
    anvil.mine(1);
    assertEquals(6, accepted());
    requireSuccess(sent);
  }

  /**
   * Returns a response rewriter that hides pending transactions, as CometBFT chains with an EVM do.
   */
  static MisbehavingRpc.Rewriter hiddenPool(Anvil anvil) {
    return (method, params, response) -> {
      if (method.equals("eth_getTransactionCount")) {
        String account = params.get(0).stringValue();
        response.set("result", anvil.rpc("eth_getTransactionCount", account, "latest"));
      }
      if (method.equals("eth_getTransactionByHash") && !response.get("result").has("blockNumber")) {
        response.putNull("result");
      }
      if (method.equals("eth_getTransactionReceipt") && response.get("result").isNull()) {
        throw new IllegalStateException(
            "such a chain takes up to a minute to respond to this request");
      }
    };
  }

  @Test
  void aDeliveryThatStartsEarlierReplacesTheAbandonedTransaction() throws Exception {
    List<Submission.Sent> sent = submit(1, 8);
    Submission.Sent replacement =
        assertInstanceOf(Submission.Sent.class, submitter.submit(bridge.delivery(3, 8)));
    assertEquals(sent.get(1).nonce(), replacement.nonce());
    anvil.mine(1);
    assertEquals(8, accepted());
    requireSuccess(List.of(sent.getFirst(), replacement));
    assertEquals(
        List.of(4L), nonces(submit(9, 10)), "the nonce follows the remaining transactions");
  }

  @Test
  void streamsThatShareTheAccountDoNotWaitForEachOther() throws Exception {
    StreamId other = new StreamId(new RsmId(7003), bridge.incoming().destination());
    DeliverySubmitter second = chain.submitter(other);
    List<Submission.Sent> ours = submit(1, 4);
    Submissions theirs = new Submissions(second);
    Submission.Sent first = theirs.sent(bridge.delivery(other, 1, 3));
    Submission.Sent last = theirs.sent(bridge.delivery(other, 4, 5));
    assertEquals(List.of(0L, 1L, 2L, 3L), nonces(List.of(ours.get(0), ours.get(1), first, last)));
    anvil.rpc("anvil_dropTransaction", ours.getFirst().transaction().toHex());
    assertInstanceOf(
        Submission.TooLarge.class,
        submitter.submit(bridge.delivery(1, 1500)),
        "all pending deliveries are abandoned");
    anvil.mine(2);
    assertInstanceOf(SubmissionStatus.Pending.class, second.check(first));
    anvil.mine(1);
    assertTrue(theirs.mined(first).success());
    assertTrue(theirs.mined(last).success());
  }

  /**
   * An RPC without state overrides either rejects the extra argument, or ignores it and simulates
   * on the current state.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"code\":-32602,\"message\":\"too many arguments, want at most 2\"}",
        "{\"code\":3,\"message\":\"execution reverted\",\"data\":\"GAP\"}"
      })
  void withoutStateOverridesOnlyOneDeliveryIsPending(String refusal) throws Exception {
    String gap = Selectors.of("Gap(uint64,uint64)") + "0".repeat(128);
    proxy.inject((method, params, response) -> {
      if (params.size() == 3 && params.get(0).isObject()) {
        response.remove("result");
        response.set(
            "error",
            tools.jackson.databind.json.JsonMapper.shared().readTree(refusal.replace("GAP", gap)));
      }
    });
    Submission.Sent sent = submit(1, 2).getFirst();
    assertInstanceOf(Submission.NotYet.class, submitter.submit(bridge.delivery(3, 4)));
    anvil.mine(1);
    requireSuccess(List.of(sent));
    requireSuccess(mined(submit(3, 4)));
  }

  private List<Submission.Sent> mined(List<Submission.Sent> sent) {
    anvil.mine(1);
    return sent;
  }

  @Test
  void aBalanceForTwoDeliveriesLimitsPendingDeliveriesToTwo() throws Exception {
    Submission.Sent first = submit(1, 2).getFirst();
    fundTwoDeliveries(first);
    Submission.Sent second = submit(3, 4).getFirst();
    Submission.NotYet later =
        assertInstanceOf(Submission.NotYet.class, submitter.submit(bridge.delivery(5, 6)));
    assertTrue(later.reason().contains("native tokens"), later.reason());
    requireSuccess(mined(List.of(first, second)));
    requireSuccess(mined(submit(5, 6)));
  }

  /**
   * The chain drops two transactions, and the caller never polls their status again. The connector
   * must still release the funds that it reserved for them, or it could not afford another
   * delivery.
   */
  @Test
  void droppedAndAbandonedTransactionsReleaseTheirFunds() throws Exception {
    fundTwoDeliveries(submit(1, 4).getFirst());
    anvil.rpc("anvil_dropAllTransactions");
    bridge.deliverFromOtherAccount(bridge.delivery(1, 8));
    anvil.mine(1);
    assertInstanceOf(Submission.NotYet.class, submitter.submit(bridge.delivery(9, 10)));
    int blocks = 0;
    while (!(submitter.submit(bridge.delivery(9, 10)) instanceof Submission.Sent sent)) {
      assertTrue(blocks++ < 20, "the funds are never released");
      anvil.mine(1);
    }
    requireSuccess(mined(List.of(sent)));
  }

  /**
   * Sets the balance of the account that pays for deliveries to two and a half times the maximum
   * cost of the given transaction.
   */
  private void fundTwoDeliveries(Submission.Sent transaction) {
    BigInteger cost = quantity(transaction, "gas").multiply(quantity(transaction, "maxFeePerGas"));
    anvil.rpc(
        "anvil_setBalance",
        TestBridge.KEY.getAddress(),
        "0x" + cost.multiply(BigInteger.valueOf(5)).shiftRight(1).toString(16));
  }

  private BigInteger quantity(Submission.Sent sent, String field) {
    String hex =
        anvil.rpc("eth_getTransactionByHash", sent.transaction().toHex()).get(field).stringValue();
    return new BigInteger(hex.substring(2), 16);
  }

  /** A recipient can use little gas in a simulation, and then its whole gas limit in a block. */
  @Test
  void aDeliveryThatRanOutOfGasIsRetriedWithTheFullGasLimits() throws Exception {
    AtomicInteger estimates = new AtomicInteger();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas") && estimates.getAndIncrement() == 0) {
        response.put("result", "0xea60");
      }
    });
    Submission.Sent outOfGas = submit(1, 2).getFirst();
    anvil.mine(1);
    assertEquals(false, new Submissions(submitter).mined(outOfGas).success());
    Submission.Sent again = submit(1, 2).getFirst();
    assertEquals(DeliveryCost.gas(bridge.delivery(1, 2)), quantity(again, "gas").longValueExact());
    requireSuccess(mined(List.of(again)));
  }

  @Test
  void gasIsPredictedFromThePreviousEstimate() throws Exception {
    AtomicInteger estimates = new AtomicInteger();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas")) {
        estimates.incrementAndGet();
      }
    });
    List<Submission.Sent> sent = submit(1, 12);
    assertEquals(1, estimates.get());
    long allowed = DeliveryCost.gas(bridge.delivery(1, 2));
    assertTrue(quantity(sent.getLast(), "gas").longValueExact() < allowed / 2);
    requireSuccess(mined(sent));
  }

  /** Another replica delivers the entries while this node's transactions are pending. */
  @Test
  void aConcurrentDeliveryByAnotherReplicaDoesNotBlockTheStream() throws Exception {
    submit(1, 4);
    anvil.rpc("anvil_dropAllTransactions");
    bridge.deliverFromOtherAccount(bridge.delivery(1, 8));
    anvil.mine(1);
    assertInstanceOf(Submission.AlreadyDelivered.class, submitter.submit(bridge.delivery(5, 6)));
    List<Submission.Sent> next = submit(9, 10);
    anvil.mine(2);
    submitter.check(next.getFirst());
    requireSuccess(mined(next));
  }
}
