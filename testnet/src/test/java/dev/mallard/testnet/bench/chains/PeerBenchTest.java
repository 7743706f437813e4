package dev.mallard.testnet.bench.chains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.bench.chains.PeerRound.GasUsed;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

final class PeerBenchTest {
  private final ScenarioRunner runner =
      new ScenarioRunner(
          new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()), false);
  private final PeerBench small =
      new PeerBench(List.of(PeerContender.MALLARD, PeerContender.HYPERLANE), 1, "1/1", 5, 1);

  @Test
  void gasIsSplitBySenderAndIncludesFailedDeliveries() {
    GasUsed gas =
        GasUsed.NONE
            .plus(receipt("0xab", "0x1", "0x1"), "0xAB")
            .plus(receipt("0xcd", "0x2", "0x1"), "0xAB")
            .plus(receipt("0xef", "0x4", "0x0"), "0xAB");
    assertEquals(new GasUsed(1, 6), gas);
  }

  @Test
  void aMissingOrDoublePayoutFailsTheRound() throws IOException {
    PeerRound.requireAllArrived(5, 5);
    assertThrows(IOException.class, () -> PeerRound.requireAllArrived(5, 4));
    assertThrows(IOException.class, () -> PeerRound.requireAllArrived(5, 6));
  }

  @Test
  void theMainContendersGetTheSameLoadAndASmallerOneIsStated() {
    assertEquals(
        List.of(500, 500, 20, 20, 20),
        Stream.of(PeerContender.values()).map(each -> each.burst(500)).toList());
    assertTrue(PeerContender.HYPERLANE_SERIAL.title(500).contains("bursts of 20 each way"));
  }

  @Test
  void theReportSaysWhatIsNotCompared() throws IOException {
    String notes = String.join("\n", small.conditions("v22.0.0"));
    assertTrue(
        notes.contains("not the Rust relayer") && notes.contains("TrustedRelayerIsm"), notes);
  }

  /** This test installs Hyperlane, the bridge with which the benchmark compares Mallard. */
  @Test
  @Tag("clients")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void bothBridgesPayOutEveryTransfer() throws IOException {
    PackageReport report = small.run(_ -> {}, _ -> {}, runner);
    assertEquals(List.of(), report.failures());
    assertEquals(10, report.rows().size());
    for (PackageReport.Row row : report.rows()) {
      for (PackageReport.Column column : row.columns()) {
        double value = column.rounds().getFirst();
        assertTrue(row.figure().equals("arrived") ? value == 21 : value > 0, row.toString());
      }
    }
  }

  @Test
  @Tag("clients")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void hyperlanesMultisigAcceptsTheBenchmarksSignatures() throws IOException {
    PackageReport report =
        new PeerBench(List.of(PeerContender.HYPERLANE_MULTISIG), 1, "1/1", 2, 1)
            .run(_ -> {}, _ -> {}, runner);
    assertEquals(List.of(), report.failures());
    assertEquals(
        List.of("single_source_gas", "single_destination_gas", "single_gas", "arrived"),
        report.rows().stream().map(PackageReport.Row::figure).toList());
  }

  private static TransactionReceipt receipt(String from, String gas, String status) {
    TransactionReceipt receipt = new TransactionReceipt();
    receipt.setFrom(from);
    receipt.setGasUsed(gas);
    receipt.setStatus(status);
    return receipt;
  }
}
