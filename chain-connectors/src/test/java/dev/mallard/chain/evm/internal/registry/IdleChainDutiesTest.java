package dev.mallard.chain.evm.internal.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.Selectors;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;

/**
 * Tests validator duties on a chain where only the node's own transactions produce blocks. The
 * node's configuration does not say that the chain stops producing blocks when idle.
 */
@Tag("EPOCH-2")
final class IdleChainDutiesTest {
  private static final long HOUR = 3_600;

  /**
   * Extra seconds to wait past a deadline, because the node's estimate of the chain's time starts
   * to advance only after a minute without a new block.
   */
  private static final long MARGIN = 300;

  private final AtomicLong clockOffsetSeconds = new AtomicLong();
  @AutoClose private Anvil anvil;
  @AutoClose private ChainConnector chain;
  private RealContracts contracts;
  private ValidatorDuties duties;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    contracts = new RealContracts(anvil, TestBridge.OTHER, BridgeAddress.ZERO, HOUR, 10 * HOUR);
    anvil.fund(TestBridge.KEY.getAddress());
    chain =
        new EvmConnector(
            new EvmOptions(
                new RsmId(anvil.chainId()),
                List.of(anvil.url()),
                Optional.empty(),
                contracts.outbox(),
                contracts.inbox(),
                contracts.registry(),
                Optional.empty(),
                0,
                Duration.ofHours(1),
                RpcLimits.DEFAULT,
                TestBridge.FEES),
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            new CredentialsSigner(TestBridge.KEY),
            () -> Instant.now().plusSeconds(clockOffsetSeconds.get()));
    duties = chain.duties();
  }

  private long nonce(String block) {
    return Long.decode(
        anvil.rpc("eth_getTransactionCount", TestBridge.KEY.getAddress(), block).stringValue());
  }

  private long epoch() {
    return Long.decode(
        anvil
            .rpc(
                "eth_call",
                Map.of("to", contracts.registry().toHex(), "data", Selectors.of("epoch()")),
                "latest")
            .stringValue());
  }

  /**
   * Advances time by the given seconds, runs the duties, and returns how many transactions the node
   * sent.
   *
   * @param validatorsAhead the number of validators whose turn precedes this node's
   */
  private long sentAfter(long seconds, int validatorsAhead) throws Exception {
    anvil.stopMining();
    long first = nonce("latest");
    anvil.rpc("evm_increaseTime", seconds);
    clockOffsetSeconds.addAndGet(seconds);
    for (int poll = 0; poll < 5; poll++) {
      duties.perform(validatorsAhead);
      if (nonce("pending") > nonce("latest")) {
        anvil.mine(1);
      }
    }
    return nonce("latest") - first;
  }

  @Test
  void whileNothingIsDueTheRegistryIsReadOnlyAfterTheChainAdvances() throws Exception {
    contracts.activate(TestBridge.KEY);
    assertEquals(1, sentAfter(0, 0), "the first heartbeat");
    BlockHead seen = chain.heads().latest();
    duties.perform(0, seen);
    long first = nonce("pending");
    anvil.rpc("evm_increaseTime", 7 * HOUR);
    anvil.mine(1);
    clockOffsetSeconds.addAndGet(-HOUR); // The time that the test takes must not count.

    duties.perform(0, seen);
    assertEquals(first, nonce("pending"));
    duties.perform(0, chain.heads().latest());
    assertEquals(first + 1, nonce("pending"), "the periodic heartbeat");
  }

  @Test
  void theNodePaysOnlyAtDeadlines() throws Exception {
    contracts.activate(TestBridge.KEY);
    assertEquals(1, sentAfter(0, 0), "the first heartbeat");
    assertEquals(0, sentAfter(HOUR / 2, 0));
    assertEquals(1, sentAfter(HOUR / 2 + MARGIN, 0), "a block at the minimum age");
    assertEquals(0, sentAfter(5 * HOUR, 0));
    assertEquals(1, sentAfter(HOUR + MARGIN, 0), "the periodic heartbeat");
    assertEquals(0, sentAfter(2 * HOUR, 0));
    assertEquals(1, epoch());
    assertEquals(2, sentAfter(HOUR, 0), "a block at the maximum age, and endEpoch");
    assertEquals(2, epoch());
    assertEquals(0, sentAfter(HOUR / 2, 0));
  }

  @Test
  void newStakeEndsTheEpochWhenItCountsAndNodesTakeTurns() throws Exception {
    Credentials first = Credentials.create(ECKeyPair.create(BigInteger.valueOf(4712)));
    contracts.activate(first);
    anvil.rpc("evm_increaseTime", 2 * HOUR);
    clockOffsetSeconds.addAndGet(2 * HOUR);
    contracts.heartbeat(first);
    contracts.register(TestBridge.KEY);
    int validatorsAhead = 40;
    long turn = validatorsAhead * RegistryDuties.TURN_SECONDS;
    assertEquals(1, sentAfter(0, validatorsAhead), "the first heartbeat");
    assertEquals(0, sentAfter(HOUR + MARGIN, validatorsAhead));
    assertEquals(1, sentAfter(turn, validatorsAhead), "a block");
    assertEquals(1, epoch());
    assertEquals(1, sentAfter(turn + MARGIN, validatorsAhead), "endEpoch");
    assertEquals(2, epoch());
  }
}
