package dev.mallard.chain.evm.internal.tx;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Funds;
import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how streams share the submitter's balance. A Byzantine source chain can certify any number
 * of expensive messages, but the node must keep enough funds for the other streams. Blocks are
 * mined only on request.
 */
@Tag("DLV-2")
final class StreamBudgetsTest {
  private static final RsmId LOCAL = new RsmId(7001);
  private static final StreamId BYZANTINE = new StreamId(new RsmId(1), LOCAL);
  private static final StreamId BUSY = new StreamId(new RsmId(2), LOCAL);
  private static final StreamId QUIET = new StreamId(new RsmId(3), LOCAL);
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);
  private static final long GAS_MAX = 5_000_000;
  private static final FeeOptions FEES =
      new FeeOptions(GWEI, GWEI, GWEI.multiply(BigInteger.valueOf(500)), 3, GAS_MAX);

  /**
   * The balance, in wei, needed to send the largest delivery: its gas limit times a fee cap of 3
   * gwei (twice the 1 gwei base fee, plus a 1 gwei tip). The mined transaction pays only 2 gwei per
   * gas.
   */
  private static final BigInteger DELIVERY_RESERVE = GWEI.multiply(BigInteger.valueOf(3 * GAS_MAX));

  /** A contract that consumes all the gas it is given. */
  private static final BridgeAddress BURNER = BridgeAddress.fromHex("0x" + "b0".repeat(20));

  @AutoClose private Anvil anvil;
  private NonceQueue queue;
  private long entries;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, LOCAL.value());
    anvil.stopMining();
    anvil.rpc("anvil_setCode", BURNER.toHex(), "0x5b600056");
    queue =
        new NonceQueue(
            RpcPool.of(LOCAL, List.of(anvil.url()), ChainProfile.NONE),
            new SenderAccount(LOCAL.value(), new CredentialsSigner(TestBridge.KEY)),
            FEES,
            ChainProfile.NONE,
            InstantSource.system());
    mineBlock();
  }

  private void mineBlock() {
    anvil.rpc("anvil_setNextBlockBaseFeePerGas", "0x3b9aca00");
    anvil.mine(1);
  }

  private BigInteger balance() {
    String balance =
        anvil.rpc("eth_getBalance", TestBridge.KEY.getAddress(), "latest").stringValue();
    return new BigInteger(balance.substring(2), 16);
  }

  private void setBalance(BigInteger wei) {
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0x" + wei.toString(16));
  }

  private void fundDeliveries(int count) {
    setBalance(DELIVERY_RESERVE.multiply(BigInteger.valueOf(count)));
  }

  private Submission send(StreamId stream, long gas) throws ChainUnavailableException {
    entries++;
    return queue
        .send(new DeliveryCall(BURNER, Optional.of(stream), entries, "0x", gas))
        .submission()
        .orElseThrow();
  }

  /**
   * Sends one delivery per block until the account stops paying for the stream, and returns how
   * many were sent.
   */
  private int sendAll(StreamId stream, long gas) throws ChainUnavailableException {
    int sent = 0;
    while (send(stream, gas) instanceof Submission.Sent) {
      sent++;
      mineBlock();
    }
    return sent;
  }

  private void assertShareIsAvailable(StreamId stream) throws ChainUnavailableException {
    int sent = sendAll(stream, GAS_MAX);
    assertTrue(sent >= Funds.DELIVERIES_MIN, stream + " could pay " + sent);
  }

  @Test
  void aStreamThatSpendsAllItCanLeavesOtherStreamsTheirShares() throws Exception {
    List.of(BYZANTINE, BUSY, QUIET).forEach(queue::connect);
    fundDeliveries(20);
    assertTrue(sendAll(BYZANTINE, GAS_MAX) > 15);
    Submission.CannotPay refusal =
        assertInstanceOf(Submission.CannotPay.class, send(BYZANTINE, GAS_MAX));
    assertTrue(refusal.reason().contains("for chains other than 1"), refusal.reason());
    assertTrue(refusal.reason().contains("fund account"), refusal.reason());
    assertShareIsAvailable(BUSY);
    assertShareIsAvailable(QUIET);
  }

  @Test
  void smallDeliveriesPausesAndCollusionDoNotRaiseAByzantineShare() throws Exception {
    List.of(BYZANTINE, BUSY, QUIET).forEach(queue::connect);
    fundDeliveries(8);
    for (int i = 0; i < 3; i++) {
      sendAll(BYZANTINE, GAS_MAX / 10);
      sendAll(BUSY, GAS_MAX / 3);
      mineBlock();
    }
    assertShareIsAvailable(QUIET);
  }

  /** A top-up is shared by all streams, and a large enough one unblocks all of them. */
  @Test
  void aTopUpIsSharedByAllStreams() throws Exception {
    List.of(BYZANTINE, BUSY).forEach(queue::connect);
    fundDeliveries(5);
    sendAll(BYZANTINE, GAS_MAX);
    setBalance(balance().add(DELIVERY_RESERVE));
    sendAll(BYZANTINE, GAS_MAX);
    assertShareIsAvailable(BUSY);
    fundDeliveries(16);
    assertTrue(sendAll(BUSY, GAS_MAX) > 16);
    assertShareIsAvailable(BYZANTINE);
  }

  @Test
  void aSingleStreamMayUseTheWholeBalance() throws Exception {
    queue.connect(BUSY);
    fundDeliveries(5);
    sendAll(BUSY, GAS_MAX);
    assertTrue(balance().compareTo(DELIVERY_RESERVE) < 0, balance()::toString);
  }

  @Test
  void aBusyStreamIsNotThrottledWhileTheBalanceSuffices() throws Exception {
    List.of(BYZANTINE, BUSY).forEach(queue::connect);
    fundDeliveries(2 * Funds.DELIVERIES_ENOUGH);
    for (int i = 0; i < 8; i++) {
      assertInstanceOf(Submission.Sent.class, send(BUSY, GAS_MAX));
    }
    mineBlock();
    assertInstanceOf(Submission.Sent.class, send(BUSY, GAS_MAX));
  }
}
