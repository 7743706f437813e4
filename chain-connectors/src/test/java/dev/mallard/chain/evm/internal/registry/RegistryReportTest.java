package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;

/**
 * Tests slashing: one validator attests to entries that its chain never sent, and another validator
 * reports it.
 */
@Tag("CERT-3")
@Tag("EPOCH-7")
final class RegistryReportTest {
  private static final Credentials SIGNER =
      Credentials.create(ECKeyPair.create(BigInteger.valueOf(1234)));
  private static final BridgeAddress SIGNER_KEY = BridgeAddress.fromHex(SIGNER.getAddress());
  private static final BridgeAddress KEY = BridgeAddress.fromHex(TestBridge.KEY.getAddress());
  private static final BridgeAddress REMOTE_INBOX = TestBridge.OTHER_ADDRESS;
  private static final Epoch SECOND = new Epoch(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Hash32 NEVER_SENT = KeccakAccumulator.keccak(new byte[] {1});
  private static final int MESSAGES = 6;

  private final AtomicLong clockOffsetSeconds = new AtomicLong();
  @AutoClose private Anvil anvil;
  @AutoClose private ChainConnector chain;
  @AutoClose private ChainConnector signersChain;
  private RealContracts contracts;
  private RegistryReader registry;
  private StreamId stream;

  /** The stream's accumulators, indexed by entry count. */
  private List<Hash32> accs;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    contracts = new RealContracts(anvil, TestBridge.OTHER);
    anvil.fund(TestBridge.KEY.getAddress());
    EvmOptions options =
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
            TestBridge.FEES);
    chain = connector(options, TestBridge.KEY);
    signersChain = connector(options, SIGNER);
    registry = new RegistryReader(chain.rsm(), contracts.registry(), List.of(anvil.url()));
    stream = new StreamId(chain.rsm(), TestBridge.OTHER);
    contracts.activate(TestBridge.KEY, SIGNER);
    contracts.heartbeat(SIGNER);
    beginSecondEpoch();
    for (int i = 0; i < MESSAGES; i++) {
      contracts.send(TestBridge.OTHER, 0, 0, new byte[i]);
    }
    anvil.mine(2);
    accs = read();
  }

  private ChainConnector connector(EvmOptions options, Credentials key) {
    return new EvmConnector(
        options,
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        new CredentialsSigner(key),
        () -> Instant.now().plusSeconds(clockOffsetSeconds.get()));
  }

  private void beginSecondEpoch() throws Exception {
    anvil.rpc("evm_increaseTime", 10);
    ValidatorDuties duties = chain.duties();
    waitFor(
        "the second epoch",
        TIMEOUT,
        () -> {
          duties.perform(0);
          anvil.mine(2);
          return registry.read().table().epoch().equals(SECOND);
        });
  }

  private List<Hash32> read() throws Exception {
    OutboxRead.Progress read =
        assertInstanceOf(
            OutboxRead.Progress.class,
            chain.readOutbox(stream, chain.start(stream), chain.heads().finalized(), 32));
    List<Hash32> all = new ArrayList<>(List.of(Hash32.ZERO));
    for (OutboxEntry entry : read.blocks().stream().flatMap(b -> b.entries().stream()).toList()) {
      all.add(new KeccakAccumulator().extend(stream, all.getLast(), entry));
    }
    return all;
  }

  private SignedStatement signed(long sequence, long count, Hash32 acc) {
    byte[] text =
        new AttestationText(TestBridge.OTHER, REMOTE_INBOX)
            .of(stream, SECOND, sequence, count, acc, Hash32.ZERO);
    return new SignedStatement(
        stream,
        SECOND,
        sequence,
        count,
        acc,
        Hash32.ZERO,
        new CredentialsSigner(SIGNER).sign(KeccakAccumulator.keccak(text)));
  }

  private LieReport report(SignedStatement... signed) {
    return chain.report(SIGNER_KEY, List.of(signed));
  }

  private void await(LieReport report, LieReport.Stage stage) throws Exception {
    waitFor(
        stage.toString(),
        TIMEOUT,
        () -> {
          LieReport.Stage now = report.proceed(0);
          anvil.mine(1);
          return now == stage;
        });
  }

  /** Returns the number of transactions that the reporting node has sent. */
  private long calls() {
    return calls(KEY);
  }

  private long calls(BridgeAddress account) {
    return Long.decode(
        anvil.rpc("eth_getTransactionCount", account.toHex(), "latest").stringValue());
  }

  private void requireNoCalls(LieReport report, int validatorsAhead, LieReport.Stage stage)
      throws Exception {
    long calls = calls();
    for (int i = 0; i < 3; i++) {
      assertEquals(stage, report.proceed(validatorsAhead));
      anvil.mine(1);
    }
    assertEquals(calls, calls());
  }

  /**
   * The stream has more entries than the false statement covers, so the reporter must first prove
   * the true accumulator at that earlier position from the hashes of the later entries.
   */
  @Test
  void aValidatorThatSignsTwoAccumulatorsIsSlashed() throws Exception {
    contracts.confirm(SECOND, REMOTE_INBOX);
    anvil.mine(2);
    LieReport report = report(signed(1, 3, accs.get(3)), signed(1, 3, NEVER_SENT));
    long calls = calls();
    await(report, LieReport.Stage.BOND_LOST);
    assertFalse(registry.isBonded(SIGNER_KEY));
    assertTrue(registry.isBonded(KEY));
    assertEquals(calls + 3, calls(), "noteAcc, noteFormerAcc and report");
    requireNoCalls(report(signed(1, 3, NEVER_SENT)), 0, LieReport.Stage.BOND_LOST);

    anvil.rpc("evm_increaseTime", 86_400);
    anvil.mine(1);
    long before = calls(SIGNER_KEY);
    signersChain.duties().perform(0);
    assertEquals(before, calls(SIGNER_KEY), "a slashed validator sends no transactions");
  }

  /**
   * Each proof transaction is limited to two entry hashes, so that a short stream needs several
   * transactions, as one with thousands of entries would in production.
   */
  @Test
  void anOldAccumulatorIsRecordedInSeveralSteps() throws Exception {
    ChainProfile narrow = ChainProfile.NONE.with(ProfileKey.LOG_RANGE_BLOCKS_MAX, 3);
    RpcPool pool = RpcPool.of(chain.rsm(), List.of(anvil.url()), narrow);
    AccumulatorHistory history = new AccumulatorHistory(pool, contracts.outbox(), stream);
    AccumulatorRecorder notes = new AccumulatorRecorder(history, contracts.registry(), 2);
    Optional<SubmissionStatus.Mined> last = Optional.empty();
    int steps = 0;
    for (Optional<String> call = notes.nextCall(2, anvil.blockNumber(), last);
        call.isPresent();
        call = notes.nextCall(2, anvil.blockNumber(), last)) {
      last = Optional.of(contracts.callRegistry(call.get()));
      contracts.send(TestBridge.OTHER, 0, 0, new byte[0]);
      steps++;
    }
    assertEquals(1 + (accs.size() - 1 - 2) / 2, steps);
    assertEquals(accs.get(2), contracts.recordedAcc(2));
  }

  /**
   * The validator signs two different statements for the same bundle number, which is equivocation
   * ([CERT-3]). It is not slashable, because both match entries that the chain sent.
   */
  @Test
  void aValidatorThatSignedOnlySentEntriesIsNeverReported() throws Exception {
    contracts.confirm(SECOND, REMOTE_INBOX);
    anvil.mine(2);
    requireNoCalls(
        report(signed(2, 3, accs.get(3)), signed(2, 4, accs.get(4))), 0, LieReport.Stage.NO_LIE);
    assertTrue(registry.isBonded(SIGNER_KEY));
  }

  /**
   * Signing more entries than the chain has sent is not reported at once, because an honest signer
   * may have seen a block before the reporting node did.
   */
  @Test
  void aCountBeyondTheChainIsReportedOnceLaterBlocksAreFinal() throws Exception {
    contracts.confirm(SECOND, REMOTE_INBOX);
    anvil.mine(2);
    long beyond = accs.size() + 5L;
    LieReport report = report(signed(1, 3, accs.get(3)), signed(1, beyond, NEVER_SENT));
    requireNoCalls(report, 0, LieReport.Stage.OPEN);
    anvil.rpc("evm_increaseTime", 200);
    anvil.mine(3);
    long calls = calls();
    await(report, LieReport.Stage.BOND_LOST);
    assertEquals(calls + 1, calls());
  }

  @Test
  void onAnIdleChainTheReporterProducesTheLaterBlock() throws Exception {
    contracts.confirm(SECOND, REMOTE_INBOX);
    anvil.mine(2);
    LieReport report = report(signed(1, accs.size() + 5L, NEVER_SENT));
    long calls = calls();
    assertEquals(LieReport.Stage.OPEN, report.proceed(0));
    anvil.rpc("evm_increaseTime", 200);
    clockOffsetSeconds.addAndGet(200);
    assertEquals(LieReport.Stage.OPEN, report.proceed(0));
    waitFor("a heartbeat", TIMEOUT, () -> calls() == calls + 1);
    await(report, LieReport.Stage.BOND_LOST);
    assertEquals(calls + 2, calls());
  }

  /** Validators try to report one after another, so that they do not all pay for the same calls. */
  @Test
  void aNodeWaitsForItsTurnToReport() throws Exception {
    contracts.confirm(SECOND, REMOTE_INBOX);
    anvil.mine(2);
    LieReport report = report(signed(9, 3, accs.get(3)));
    requireNoCalls(report, 2, LieReport.Stage.OPEN);
    clockOffsetSeconds.addAndGet(2 * RegistryReport.TURN_SECONDS);
    long calls = calls();
    assertEquals(LieReport.Stage.OPEN, report.proceed(2));
    waitFor("the report", TIMEOUT, () -> calls() == calls + 1);
  }

  @Test
  void misbehaviourInTheFirstEpochOfAnOpenedConnectionIsSlashed() throws Exception {
    StreamId opened = new StreamId(chain.rsm(), new RsmId(7003));
    contracts.open(opened.destination(), KEY, REMOTE_INBOX);
    byte[] text =
        new AttestationText(opened.destination(), REMOTE_INBOX, Optional.of(contracts.outbox()))
            .of(opened, SECOND, 1, 1, NEVER_SENT, Hash32.ZERO);
    Bytes signature = new CredentialsSigner(SIGNER).sign(KeccakAccumulator.keccak(text));
    LieReport report =
        report(new SignedStatement(opened, SECOND, 1, 1, NEVER_SENT, Hash32.ZERO, signature));
    anvil.rpc("evm_increaseTime", 120);
    anvil.mine(3);
    await(report, LieReport.Stage.BOND_LOST);
    assertFalse(registry.isBonded(SIGNER_KEY));
  }

  /**
   * The signed text includes the address of the remote Inbox. In this test, the local chain learns
   * that address only when the remote chain confirms a validator set.
   */
  @Test
  void nothingIsReportedBeforeTheOtherChainHasConfirmedATable() throws Exception {
    requireNoCalls(report(signed(1, 3, NEVER_SENT)), 0, LieReport.Stage.OPEN);
  }
}
