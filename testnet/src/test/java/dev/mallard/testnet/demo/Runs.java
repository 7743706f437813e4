package dev.mallard.testnet.demo;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.DemoTransfer.Asset;
import dev.mallard.testnet.demo.DemoTransfer.Phase;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import dev.mallard.testnet.demo.Evidence.KillWindow;
import dev.mallard.testnet.demo.Settled.Stage;
import dev.mallard.testnet.demo.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.demo.StreamEvidence.Execution;
import dev.mallard.testnet.epochs.EpochChange;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the evidence of a demo run that passes every check, and variants in which a test replaces
 * one part.
 */
final class Runs {
  static final StreamId OUT = new StreamId(new RsmId(31_337), new RsmId(31_338));
  static final StreamId BACK = new StreamId(new RsmId(31_338), new RsmId(31_337));
  static final KillWindow WINDOW = new KillWindow(1_000, 1_010);

  /** The deadline of transfers that are meant to expire, in Unix seconds. */
  static final long DEADLINE = 900;

  static final EpochChange EPOCH =
      new EpochChange(
          31_337,
          2,
          220_000,
          List.of("node-31337-1 left", "node-31337-4 came with 25"),
          List.of(new EpochChange.TakenUp(31_338, 4, 180_000)));

  private Runs() {}

  static Evidence good() {
    return new Evidence(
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
        List.of(node("node-31337-0", true, true, true), node("node-31338-0", true, false, false)),
        new BundleCounts(3, 3, 0),
        new BundleCounts(4, 5, 1),
        WINDOW,
        new ValidatorChange(List.of(EPOCH), List.of(), List.of()));
  }

  static Settled settled(long index, Purpose purpose, TransferState state) {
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
    return new Settled(
        transfer,
        state,
        Map.of(Stage.SENT, sent, Stage.FINALIZED, sent + 2_000, Stage.EXECUTED, sent + 3_500));
  }

  static DeliveryTransaction delivery(long seconds, long first, long last) {
    return transaction(seconds, Optional.empty(), first, last);
  }

  static DeliveryTransaction reverted(long seconds, String reason, long first, long last) {
    return transaction(seconds, Optional.of(reason), first, last);
  }

  private static DeliveryTransaction transaction(
      long seconds, Optional<String> revertReason, long first, long last) {
    return new DeliveryTransaction(
        "0xd" + seconds, seconds, seconds, "0xab", revertReason, first, last, 100_000);
  }

  static SupplyEvidence supply(long before, long circulating, long locked, long wrapped) {
    return new SupplyEvidence(
        "token",
        BigInteger.valueOf(before),
        BigInteger.valueOf(circulating),
        BigInteger.valueOf(locked),
        BigInteger.valueOf(wrapped));
  }

  static NodeEvidence node(String name, boolean ready, boolean killed, boolean caughtUp) {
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

  static Evidence withTransfers(List<Settled> transfers) {
    return withTransfers(good(), transfers);
  }

  static Evidence withTransfers(Evidence e, List<Settled> transfers) {
    return new Evidence(
        transfers,
        e.streams(),
        e.supplies(),
        e.nodes(),
        e.faultFree(),
        e.all(),
        e.killWindow(),
        e.change());
  }

  static Evidence withStream(StreamEvidence stream) {
    Evidence e = good();
    return new Evidence(
        e.transfers(),
        List.of(stream, e.streams().get(1)),
        e.supplies(),
        e.nodes(),
        e.faultFree(),
        e.all(),
        e.killWindow(),
        e.change());
  }

  static Evidence withSupply(SupplyEvidence supply) {
    Evidence e = good();
    return new Evidence(
        e.transfers(),
        e.streams(),
        List.of(supply),
        e.nodes(),
        e.faultFree(),
        e.all(),
        e.killWindow(),
        e.change());
  }

  static Evidence withNodes(NodeEvidence... nodes) {
    Evidence e = good();
    return new Evidence(
        e.transfers(),
        e.streams(),
        e.supplies(),
        List.of(nodes),
        e.faultFree(),
        e.all(),
        e.killWindow(),
        e.change());
  }

  static Evidence withFaultFree(BundleCounts counts) {
    Evidence e = good();
    return new Evidence(
        e.transfers(),
        e.streams(),
        e.supplies(),
        e.nodes(),
        counts,
        e.all(),
        e.killWindow(),
        e.change());
  }

  static Evidence withChange(ValidatorChange change) {
    Evidence e = good();
    return new Evidence(
        e.transfers(),
        e.streams(),
        e.supplies(),
        e.nodes(),
        e.faultFree(),
        e.all(),
        e.killWindow(),
        change);
  }
}
