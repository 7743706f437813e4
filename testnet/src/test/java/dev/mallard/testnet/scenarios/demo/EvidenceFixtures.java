package dev.mallard.testnet.scenarios.demo;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.scenarios.demo.evidence.BundleCounts;
import dev.mallard.testnet.scenarios.demo.evidence.DemoEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.evidence.FaultFreePhase;
import dev.mallard.testnet.scenarios.demo.evidence.NodeEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence.FaultWindow;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.Execution;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult.Stage;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import dev.mallard.testnet.scenarios.demo.evidence.ValidatorChange;
import dev.mallard.testnet.scenarios.epochs.EpochChange;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the evidence of a demo run that passes every check, and variants in which a test replaces
 * one part.
 */
public final class EvidenceFixtures {
  public static final StreamId OUT = new StreamId(new RsmId(31_337), new RsmId(31_338));
  static final StreamId BACK = new StreamId(new RsmId(31_338), new RsmId(31_337));
  static final FaultWindow WINDOW = new FaultWindow(1_000, 1_010);

  /** The deadline of transfers that are meant to expire, in Unix seconds. */
  public static final long DEADLINE = 900;

  public static final EpochChange EPOCH =
      new EpochChange(
          31_337,
          2,
          220_000,
          List.of("node-31337-1 left", "node-31337-4 came with 25"),
          List.of(new EpochChange.Adoption(31_338, 4, 180_000)));

  private EvidenceFixtures() {}

  public static DemoEvidence good() {
    return new DemoEvidence(
        List.of(
            settled(1, Purpose.SUCCEED, TransferState.EXECUTED),
            settled(2, Purpose.REVERT, TransferState.REFUNDED),
            settled(3, Purpose.SUCCEED, TransferState.EXECUTED)),
        List.of(
            new StreamEvidence(
                OUT,
                List.of(1L, 2L, 3L),
                List.of(delivery(900, 1, 2), delivery(1_005, 3, 3)),
                List.of(
                    new Execution(1, Outcome.EXECUTED),
                    new Execution(2, Outcome.FAILED),
                    new Execution(3, Outcome.EXECUTED))),
            new StreamEvidence(
                BACK,
                List.of(1L),
                List.of(delivery(901, 1, 1)),
                List.of(new Execution(1, Outcome.EXECUTED)))),
        List.of(supply(100, 100, 7, 7)),
        new ScriptEvidence(
            List.of(
                node("node-31337-0", true, true, true), node("node-31338-0", true, false, false)),
            new FaultFreePhase(new BundleCounts(3, 3, 0)),
            new BundleCounts(4, 5, 1),
            WINDOW,
            new ValidatorChange(List.of(EPOCH), List.of(), List.of()),
            List.of("node-31337-0"),
            Map.of("start", 12_300L)));
  }

  public static TransferResult settled(long index, Purpose purpose, TransferState state) {
    long sent = 10_000 * index;
    DemoTransfer transfer =
        new DemoTransfer(
            OUT,
            index,
            "0x01",
            Asset.NATIVE,
            BigInteger.TEN,
            purpose,
            Phase.FAULT_FREE,
            sent,
            purpose == Purpose.EXPIRE ? DEADLINE : 0);
    return new TransferResult(
        transfer,
        state,
        Map.of(Stage.SENT, sent, Stage.FINALIZED, sent + 2_000, Stage.EXECUTED, sent + 3_500));
  }

  public static DeliveryTransaction delivery(long seconds, long first, long last) {
    return transaction(seconds, Optional.empty(), first, last);
  }

  public static DeliveryTransaction reverted(long seconds, String reason, long first, long last) {
    return transaction(seconds, Optional.of(reason), first, last);
  }

  private static DeliveryTransaction transaction(
      long seconds, Optional<String> revertReason, long first, long last) {
    return new DeliveryTransaction(
        "0xd" + seconds, seconds, seconds, "0xab", revertReason, first, last, 100_000);
  }

  public static SupplyEvidence supply(long before, long circulating, long locked, long wrapped) {
    return new SupplyEvidence(
        "token",
        BigInteger.valueOf(before),
        BigInteger.valueOf(circulating),
        BigInteger.valueOf(locked),
        BigInteger.valueOf(wrapped));
  }

  public static NodeEvidence node(String name, boolean ready, boolean killed, boolean caughtUp) {
    return new NodeEvidence(
        name,
        "http://127.0.0.1:1",
        true,
        ready,
        ready ? "" : "peers: none",
        killed,
        caughtUp,
        200,
        1.5);
  }

  public static DemoEvidence withTransfers(List<TransferResult> transfers) {
    return withTransfers(good(), transfers);
  }

  public static DemoEvidence withTransfers(DemoEvidence e, List<TransferResult> transfers) {
    return new DemoEvidence(transfers, e.streams(), e.supplies(), e.script());
  }

  public static DemoEvidence withStream(StreamEvidence stream) {
    DemoEvidence e = good();
    return new DemoEvidence(
        e.transfers(), List.of(stream, e.streams().get(1)), e.supplies(), e.script());
  }

  public static DemoEvidence withSupply(SupplyEvidence supply) {
    DemoEvidence e = good();
    return new DemoEvidence(e.transfers(), e.streams(), List.of(supply), e.script());
  }

  public static DemoEvidence withNodes(NodeEvidence... nodes) {
    ScriptEvidence s = good().script();
    return withScript(List.of(nodes), s.faultFree(), s.change());
  }

  public static DemoEvidence withFaultFree(BundleCounts counts) {
    ScriptEvidence s = good().script();
    return withScript(s.nodes(), new FaultFreePhase(counts), s.change());
  }

  public static DemoEvidence withChange(ValidatorChange change) {
    ScriptEvidence s = good().script();
    return withScript(s.nodes(), s.faultFree(), change);
  }

  private static DemoEvidence withScript(
      List<NodeEvidence> nodes, FaultFreePhase faultFree, ValidatorChange change) {
    DemoEvidence e = good();
    ScriptEvidence s = e.script();
    return new DemoEvidence(
        e.transfers(),
        e.streams(),
        e.supplies(),
        new ScriptEvidence(
            nodes, faultFree, s.all(), s.faultWindow(), change, s.killed(), s.phaseMillis()));
  }
}
