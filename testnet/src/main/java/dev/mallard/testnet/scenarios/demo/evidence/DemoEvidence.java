package dev.mallard.testnet.scenarios.demo.evidence;

import java.util.List;

/** The observations of a demo with transfers, on which the checks operate. */
public record DemoEvidence(
    List<TransferResult> transfers,
    List<StreamEvidence> streams,
    List<SupplyEvidence> supplies,
    ScriptEvidence script) {
  public DemoEvidence {
    transfers = List.copyOf(transfers);
    streams = List.copyOf(streams);
    supplies = List.copyOf(supplies);
  }
}
