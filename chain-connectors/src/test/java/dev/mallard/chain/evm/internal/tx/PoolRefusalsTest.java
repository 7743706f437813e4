package dev.mallard.chain.evm.internal.tx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.MisbehavingRpc;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.TransactionClient;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.transaction.type.Transaction1559;

/**
 * Checks that each rejection by a transaction pool leads either to progress or to an error message
 * that quotes it.
 */
final class PoolRefusalsTest {
  private static final long GWEI = 1_000_000_000;
  private static final TransactionTemplate PAYMENT =
      new TransactionTemplate(TestBridge.OTHER_ADDRESS.toHex(), BigInteger.ONE, "0x", 21_000);

  private final List<Hash32> printed = new ArrayList<>();
  private final List<String> progress = new ArrayList<>();
  private Instant now = Instant.now();
  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc proxy;
  @AutoClose private ChainConnector chain;
  private TestBridge bridge;
  private DeliverySubmitter submitter;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    connect(ChainProfile.NONE);
  }

  private void connect(ChainProfile profile) {
    if (chain != null) {
      chain.close();
    }
    EvmOptions options =
        new EvmOptions(
            new RsmId(7001),
            List.of(proxy.url()),
            Optional.empty(),
            bridge.outbox(),
            bridge.inbox(),
            TestBridge.OTHER_ADDRESS,
            Optional.empty(),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            profile.fees(12_000_000));
    chain =
        new EvmConnector(
            options,
            profile,
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            new CredentialsSigner(TestBridge.KEY),
            () -> now);
    submitter = chain.submitter(bridge.incoming());
  }

  private static Transaction1559 typed(RawTransaction transaction) {
    return (Transaction1559) transaction.getTransaction();
  }

  private long field(Hash32 transaction, String name) {
    return Long.decode(
        anvil.rpc("eth_getTransactionByHash", transaction.toHex()).get(name).stringValue());
  }

  private Hash32 deliver(long entry) throws Exception {
    SubmissionStatus.Mined mined = new Submissions(submitter).mined(bridge.delivery(entry, entry));
    assertTrue(mined.success());
    assertEquals(Optional.empty(), chain.sendingProblem());
    return mined.transaction();
  }

  private String problem() {
    assertThrows(ChainUnavailableException.class, () -> submitter.submit(bridge.delivery(1, 1)));
    return chain.sendingProblem().orElseThrow().toString();
  }

  /** Sends a payment as a CLI command does, with a clock that advances whenever it is read. */
  private Hash32 pay() throws IOException {
    TimedWait wait =
        new TimedWait(Duration.ofSeconds(30), progress::add, () -> now = now.plusSeconds(3));
    return new EvmNode(proxy.url())
        .transactions(chain.rsm())
        .transact(new CredentialsSigner(TestBridge.KEY), 0, PAYMENT, printed::add, wait)
        .transaction();
  }

  @Test
  void aMinimumTipAboveTheSuggestionIsFoundWithinTheBound() throws Exception {
    proxy.refuse(
        sent -> typed(sent).getMaxPriorityFeePerGas().longValue() < 25 * GWEI,
        "transaction underpriced");
    connect(ChainProfile.NONE.with(ProfileKey.FEE_WEI_MAX, 20 * GWEI));
    assertTrue(problem().contains("raise fee-wei-max above 20000000000"));
    connect(ChainProfile.NONE);
    assertTrue(field(pay(), "maxPriorityFeePerGas") < 50 * GWEI);
    assertTrue(field(deliver(1), "maxPriorityFeePerGas") < 50 * GWEI);
  }

  @Test
  @Tag("system")
  void anUnknownRefusalIsQuotedAndDoesNotDriveUpTheFee() throws Exception {
    proxy.refuse(any -> true, "not on the\nallow list");
    assertTrue(problem().contains("not on the allow list"));
    for (int last = 2; last < 22; last++) {
      Delivery growing = bridge.delivery(1, last);
      assertThrows(ChainUnavailableException.class, () -> submitter.submit(growing));
    }
    proxy.clearFaults();
    assertTrue(field(deliver(1), "maxFeePerGas") <= 6 * GWEI);
  }

  @Test
  void aProbeFailsForAsLongAsDeliveriesAreRefused() throws Exception {
    deliver(1);
    proxy.refuse(sent -> !sent.getData().isEmpty(), "calls are not allowed");
    assertThrows(ChainUnavailableException.class, () -> submitter.submit(bridge.delivery(2, 2)));
    now = now.plus(Duration.ofHours(1));
    assertThrows(ChainUnavailableException.class, submitter::hasRecovered);
    assertTrue(chain.sendingProblem().orElseThrow().detail().contains("calls are not allowed"));

    proxy.clearFaults();
    assertTrue(submitter.hasRecovered());
    assertEquals(Optional.empty(), chain.sendingProblem());
  }

  @Test
  void probesPayForNoDuplicateOfADeliveryThatWasMinedDespiteAnError() throws Exception {
    anvil.stopMining();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_sendRawTransaction")) {
        response.putObject("error").put("message", "upstream timed out");
      }
    });
    assertTrue(problem().contains("upstream timed out"));
    anvil.mine(1);
    assertTrue(submitter.hasRecovered());
    anvil.mine(1);
    assertEquals(0, anvil.rpc("eth_getBlockByNumber", "latest", false).get("transactions").size());
  }

  @Test
  void aProbeIgnoresASizeLimitOnlyIfTheDeliveryCanBeSplit() throws Exception {
    proxy.refuse(any -> true, "oversized data");
    assertInstanceOf(Submission.TooLarge.class, submitter.submit(bridge.delivery(1, 2)));
    assertTrue(submitter.hasRecovered());

    assertTrue(problem().contains("oversized data"));
    for (String refusal : List.of("try again", "oversized data")) {
      proxy.refuse(any -> true, refusal);
      assertThrows(ChainUnavailableException.class, submitter::hasRecovered);
    }
  }

  @Test
  void aDeliveryLosesItsMarginAlsoAfterAnUnclearError() throws Exception {
    List<BigInteger> limits = new ArrayList<>();
    proxy.refuse(sent -> limits.add(sent.getGasLimit()), "try again");
    assertTrue(problem().contains("try again"));
    proxy.refuse(sent -> sent.getGasLimit().equals(limits.getFirst()), "gas limit too high");
    assertTrue(field(deliver(1), "gas") < limits.getFirst().longValue());
  }

  @Test
  void aRefusedTypeFallsBackToLegacy() throws Exception {
    proxy.refuse(sent -> sent.getType().isEip1559(), "Invalid transaction type");
    Hash32 legacy = deliver(1);
    assertEquals(0, field(legacy, "type"));
    assertEquals(7001, field(legacy, "chainId"));
  }

  @Test
  void theFallbackToLegacyEndsWhenLegacyIsRefused() throws Exception {
    proxy.refuse(sent -> sent.getType().isEip1559(), "Invalid transaction type");
    deliver(1);
    proxy.refuse(sent -> sent.getType().isLegacy(), "Invalid transaction type");
    assertEquals(2, field(deliver(2), "type"));
  }

  /**
   * Makes the pool and simulations demand more gas than a transaction had.
   *
   * @param minimum the gas to demand; if 0, it is set when the next transaction arrives
   */
  private void raiseGasMinimum(AtomicLong minimum, String refusal) {
    proxy.refuse(
        sent -> {
          long gas = sent.getGasLimit().longValueExact();
          minimum.compareAndSet(0, gas + gas / 5);
          return gas < minimum.get();
        },
        refusal);
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas") && minimum.get() > 0) {
        response.put("result", RpcCall.quantity(minimum.get()));
      } else if (method.equals("eth_call")
          && params.get(0).has("gas")
          && Long.decode(params.get(0).get("gas").stringValue()) < minimum.get()) {
        response.putObject("error").put("message", refusal);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"intrinsic gas too low", "too little gas for data"})
  void aRefusedDeliveryIsOfferedAgainWithTheNewEstimate(String refusal) throws Exception {
    AtomicLong minimum = new AtomicLong();
    raiseGasMinimum(minimum, refusal);
    assertTrue(field(deliver(1), "gas") >= minimum.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Intrinsic gas exceeds gas limit", "too little gas for data"})
  void aPendingDeliveryWhoseGasNoLongerSufficesIsEstimatedAgain(String refusal) throws Exception {
    anvil.stopMining();
    Submission.Sent old = new Submissions(submitter).sent(bridge.delivery(1, 1));
    anvil.rpc("anvil_dropAllTransactions");
    raiseGasMinimum(new AtomicLong(), refusal);
    SubmissionStatus status = new SubmissionStatus.Pending(old);
    for (int round = 0; round < 3 && status instanceof SubmissionStatus.Pending; round++) {
      now = now.plus(NonceQueue.BLOCKS_TIMEOUT);
      status = submitter.check(old);
    }
    assertInstanceOf(SubmissionStatus.Dropped.class, status);
    Submission.Sent sent = new Submissions(submitter).sent(bridge.delivery(1, 1));
    assertEquals(old.nonce(), sent.nonce());
    anvil.mine(1);
    assertTrue(new Submissions(submitter).mined(sent).success());
  }

  @Test
  void aSuccessorsProbeOffersTheNewEstimate() throws Exception {
    proxy.refuse(any -> true, "out of gas quota");
    assertTrue(problem().contains("out of gas quota"));
    raiseGasMinimum(new AtomicLong(), "too little gas for data");
    DeliverySubmitter successor = submitter.successor().orElseThrow();
    assertThrows(ChainUnavailableException.class, successor::hasRecovered);
    assertTrue(successor.hasRecovered());
  }

  @Test
  void aProbeOffersTheNewEstimate() throws Exception {
    proxy.refuse(any -> true, "out of gas quota");
    assertTrue(problem().contains("out of gas quota"));
    raiseGasMinimum(new AtomicLong(), "too little gas for data");
    assertThrows(ChainUnavailableException.class, submitter::hasRecovered);
    assertTrue(submitter.hasRecovered());
  }

  @Test
  void aProbeWithoutAnEstimateRaisesItsGasInStepsAfterAnUnclearError() throws Exception {
    List<BigInteger> limits = new ArrayList<>();
    proxy.refuse(sent -> limits.add(sent.getGasLimit()), "out of gas quota");
    assertTrue(problem().contains("out of gas quota"));
    long refused = limits.getLast().longValueExact();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas") || method.equals("eth_call")) {
        response.putObject("error").put("message", "execution reverted");
      }
    });
    proxy.refuse(
        sent -> limits.add(sent.getGasLimit()) && sent.getGasLimit().longValue() < refused * 3 / 2,
        "too little gas for data");
    assertThrows(ChainUnavailableException.class, submitter::hasRecovered);
    assertTrue(submitter.hasRecovered());
    assertTrue(limits.getLast().longValue() < refused * 2, limits::toString);
  }

  @Test
  void aProbeKeepsItsGasLimitIfTheSimulationRunsOutOfGas() throws Exception {
    List<BigInteger> limits = new ArrayList<>();
    proxy.refuse(sent -> limits.add(sent.getGasLimit()), "transaction type not supported");
    assertTrue(problem().contains("not supported"));
    BigInteger refused = limits.getLast();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas") || method.equals("eth_call")) {
        response.putObject("error").put("message", "execution reverted");
      }
    });
    assertThrows(ChainUnavailableException.class, submitter::hasRecovered);
    assertEquals(refused, limits.getLast());
  }

  @Test
  void anRpcFeeCapReducesTheFeeHeadroomAndThenSplitsTheDelivery() throws Exception {
    String capped = "tx fee (4.80 ether) exceeds the configured cap (1.00 ether)";
    proxy.refuse(any -> true, capped);
    assertInstanceOf(Submission.TooLarge.class, submitter.submit(bridge.delivery(1, 2)));
    assertTrue(problem().contains("rpc.txfeecap"));
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", RpcCall.quantity(600 * GWEI));
    anvil.mine(1);
    proxy.refuse(sent -> typed(sent).getMaxFeePerGas().longValue() > 700 * GWEI, capped);
    assertTrue(field(deliver(1), "maxFeePerGas") > 600 * GWEI);
  }

  @Test
  void aBundleThatTheRpcCannotSimulateGetsTheGasOfTheModel() throws Exception {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_estimateGas")) {
        response.putObject("error").put("message", "gas required exceeds allowance (100000)");
      } else if (method.equals("eth_call") && !params.get(0).has("to")) {
        response.put("result", BridgeAbi.word(46_000));
      }
    });
    assertEquals(DeliveryCost.gas(bridge.delivery(1, 1)), field(deliver(1), "gas"));
  }

  @Test
  void withoutBlocksALostDeliveryIsResentAndItsFeeAtMostDoubles() throws Exception {
    anvil.stopMining();
    Submission.Sent sent = new Submissions(submitter).sent(bridge.delivery(1, 1));
    long first = field(sent.transaction(), "maxFeePerGas");
    for (int round = 0; round < 12; round++) {
      anvil.rpc("anvil_dropAllTransactions");
      now = now.plus(NonceQueue.BLOCKS_TIMEOUT);
      sent = assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent)).current();
    }
    long last = field(sent.transaction(), "maxFeePerGas");
    assertTrue(last > first && last <= 2 * first, first + " to " + last);
    assertTrue(chain.sendingProblem().orElseThrow().detail().contains("has been pending"));
    anvil.mine(1);
    assertTrue(new Submissions(submitter).mined(sent).success());
    assertEquals(Optional.empty(), chain.sendingProblem());
  }

  /**
   * An endpoint can report an error for a transaction that it did accept, for example when a
   * gateway sends the request twice and returns the second response.
   */
  @ParameterizedTest
  @ValueSource(strings = {"nonce too low", "insufficient funds", "upstream timed out"})
  void aCommandFindsItsMinedTransactionDespiteAnError(String error) throws Exception {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_sendRawTransaction")) {
        response.putObject("error").put("message", error);
      }
    });
    assertEquals(List.of(pay()), printed);
  }

  @Test
  void aCommandLearnsThatItsAcceptedTransactionWasReplaced() {
    anvil.stopMining();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_sendRawTransaction") && response.has("result")) {
        anvil.rpc("anvil_dropAllTransactions");
        useNonceZero();
        anvil.mine(5);
      }
    });
    assertThrows(NonceTakenException.class, this::pay);
    assertEquals("0x0", anvil.rpc("eth_getBalance", PAYMENT.to(), "latest").stringValue());
  }

  @Test
  void aNonceIsNotTakenUntilItsBlockIsFinal() {
    anvil.stopMining();
    useNonceZero();
    anvil.mine(1);
    assertThrows(UnconfirmedException.class, this::pay);
    anvil.mine(2);
    assertThrows(NonceTakenException.class, this::pay);
  }

  /**
   * Detecting that another transaction used the nonce must not depend on historical state: geth
   * keeps the state of only the last 128 blocks, and the finalized block may be older.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aTakenNonceIsFoundWithoutOldState(int statesKept) {
    anvil.mine(20);
    useNonceZero();
    anvil.mine(40);
    long oldest = Long.decode(anvil.rpc("eth_blockNumber").stringValue()) - statesKept;
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getTransactionCount")
          && params.get(1).stringValue().startsWith("0x")
          && Long.decode(params.get(1).stringValue()) < oldest) {
        response.remove("result");
        response.putObject("error").put("code", -32000).put("message", "missing trie node");
      }
    });
    assertThrows(NonceTakenException.class, this::pay);
  }

  /** Besu reports a nonce of 0 for a block whose state it has pruned. */
  @Test
  void aNonceOfZeroInAnOldBlockIsNotTrusted() {
    useNonceZero();
    anvil.mine(40);
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getTransactionCount")
          && params.get(1).stringValue().startsWith("0x")) {
        response.put("result", "0x0");
      }
    });
    assertThrows(NonceTakenException.class, this::pay);
  }

  /** Geth 1.15.0 to 1.15.3 resubmit a rejected transaction to their pool every minute. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "insufficient funds for gas * price + value: balance 0, tx cost 1, overshot 1",
        "transaction underpriced: gas tip cap 1, minimum needed 2",
        "exceeds block gas limit",
        "transaction type not supported"
      })
  void aRefusedTransactionMayStillBeMined(String refusal) {
    proxy.refuse(any -> true, refusal);
    String message = assertThrows(UnconfirmedException.class, this::pay).getMessage();
    assertTrue(message.contains(refusal), message);
    printed.forEach(hash -> assertTrue(message.contains(hash.toHex()), message));
    TransactionClient client = new EvmNode(proxy.url()).transactions(chain.rsm());
    assertThrows(
        UnconfirmedException.class,
        () -> client.send(new CredentialsSigner(TestBridge.KEY), 0, PAYMENT));
  }

  @Test
  void aFinalRefusalOfTheLastVersionLeavesEarlierOnesInDoubt() {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getTransactionByHash")) {
        response.putNull("result");
      } else if (method.equals("eth_sendRawTransaction")) {
        response
            .putObject("error")
            .put(
                "message",
                printed.size() == 1 ? "transaction underpriced" : "Transaction fee cap exceeded");
      }
    });
    assertThrows(UnconfirmedException.class, this::pay);
    assertEquals("0x1", anvil.rpc("eth_getBalance", PAYMENT.to(), "latest").stringValue());
  }

  /**
   * Even if the endpoint answers "replacement transaction underpriced", another backend behind the
   * same gateway may have accepted the transaction.
   */
  @Test
  void anOutbidTransactionMayStillBeMined() {
    anvil.stopMining();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_sendRawTransaction")) {
        response.putObject("error").put("message", "replacement transaction underpriced");
      } else if (method.equals("eth_getTransactionByHash")) {
        response.putNull("result");
      }
    });
    assertThrows(UnconfirmedException.class, this::pay);
    anvil.mine(1);
    assertEquals("0x1", anvil.rpc("eth_getBalance", PAYMENT.to(), "latest").stringValue());
  }

  @Test
  void aMinedButUnindexedTransactionIsReportedAsUnconfirmed() {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getTransactionByHash")) {
        response.putNull("result");
      }
    });
    assertThrows(UnconfirmedException.class, this::pay);
    assertEquals("0x1", anvil.rpc("eth_getBalance", PAYMENT.to(), "latest").stringValue());
  }

  private void useNonceZero() {
    String account = TestBridge.KEY.getAddress();
    anvil.rpc("anvil_impersonateAccount", account);
    anvil.transact(Map.of("from", account, "to", account, "nonce", "0x0"));
  }

  @Test
  void aCommandDistinguishesARejectionFromATimeout() {
    proxy.refuse(any -> true, "Upfront cost exceeds account balance");
    assertEquals(IOException.class, assertThrows(IOException.class, this::pay).getClass());
    proxy.clearFaults();
    printed.clear();
    anvil.stopMining();
    String message = assertThrows(UnconfirmedException.class, this::pay).getMessage();
    assertEquals(2, printed.size(), "one fee bump");
    printed.forEach(hash -> assertTrue(message.contains(hash.toHex()), message));
    assertFalse(progress.isEmpty());
    anvil.mine(2);
    assertEquals("0x1", anvil.rpc("eth_getBalance", PAYMENT.to(), "latest").stringValue());
  }
}
