package dev.mallard.testnet.scenarios.attack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.scenarios.attack.NodeMeter.Impact;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AttackResultTest {
  private static final Latencies BASELINE = new Latencies(10, 4_000, 5_000, 5_000);

  private static AttackResult result(Impact node, long p50, long recoveredMillis) {
    return new AttackResult(
        "all",
        List.of(node),
        BASELINE,
        new Latencies(10, p50, p50, p50),
        recoveredMillis,
        false,
        10,
        List.of());
  }

  @Test
  void aNodeWithinItsLimitsPasses() {
    AttackResult held = result(new Impact("n", true, 299, 20, 1000, 1000, 100), 8_000, 3_000);
    assertEquals(List.of(), held.findings());
    assertTrue(held.isHeld());
  }

  @Test
  void everyExceededLimitIsReported() {
    AttackResult harmed =
        result(new Impact("n", false, 300, 20, 2 << 20, 300 << 20, 100), 8_001, -1);
    assertEquals(
        List.of(
            "n exited",
            "n used 300 MiB",
            "n logged 2048 KiB",
            "n wrote 300 MiB",
            "the network did not recover after the attack",
            "transfers took 8001 ms; the baseline is 4000 ms"),
        harmed.findings());
    assertEquals(5, harmed.nodeFailures().size());
  }

  @Test
  void aRunPassesOnlyIfEveryAttackIsWithstoodAndTheNetworkIsRestored() {
    Impact node = new Impact("n", true, 299, 20, 1000, 1000, 100);
    AttackResult held = result(node, 8_000, 3_000);
    assertTrue(new AttackReport(List.of(held), true).isHeld());
    assertFalse(new AttackReport(List.of(held), false).isHeld());
    assertFalse(new AttackReport(List.of(held, result(node, 8_000, -1)), true).isHeld());
  }

  @Test
  void attackNamesAreUnique() {
    Set<String> names = new HashSet<>();
    Attack.all().forEach(attack -> assertTrue(names.add(attack.name()), attack::name));
  }
}
