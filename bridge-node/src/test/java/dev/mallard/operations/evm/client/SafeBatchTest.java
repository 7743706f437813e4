package dev.mallard.operations.evm.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.flow.send.SignedTransaction;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.TransactionRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the exported file of transactions that Safe's Transaction Builder loads. */
final class SafeBatchTest {
  private static final String SAFE = "0x" + "53".repeat(20);

  /**
   * The value is what apps/tx-builder/src/lib/checksum.ts of safe-react-apps computes for this
   * batch.
   */
  @Test
  void theChecksumIsTheTransactionBuilders() {
    List<TransactionRecord> batch = List.of(call("pay \"a/b\" \\ é", "0x"), call("pause", "0x12"));
    JsonNode file =
        JsonMapper.shared().readTree(SafeExport.encode(71, SAFE, "a.json", batch).toArray());
    assertEquals(
        "0x4a65e4212ffba0304281cdc382b655aefb0b8d1f4dbed3e930892b60f838d11e",
        file.at("/meta/checksum").asString());
    assertEquals("Mallard a.json", file.at("/meta/name").asString());
  }

  private static TransactionRecord call(String step, String data) {
    return new TransactionRecord(
        new TransactionPort.Sender("eip155:71", SAFE, false),
        step,
        "",
        "",
        TransactionRecord.Kind.PLAIN,
        1_700_000_000_000L,
        Map.of(),
        new SignedTransaction(
            0, List.of("id"), "", Map.of("to", "0x" + "11".repeat(20), "value", "7", "data", data)),
        TransactionRecord.Status.SIGNED,
        "id");
  }
}
