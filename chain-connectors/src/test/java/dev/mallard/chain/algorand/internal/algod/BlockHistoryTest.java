package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BlockHistoryTest {
  @Test
  void aYoungNetworkProvesNothing() {
    assertTrue(new BlockHistory(1, 0).risk().orElseThrow().contains("too young"));
    assertTrue(new BlockHistory(1, 20_000).risk().orElseThrow().contains("too young"));
  }

  @Test
  void aDefaultAlgodIsARisk() {
    String risk = new BlockHistory(49_999_000, 50_000_000).risk().orElseThrow();
    assertTrue(risk.contains("before round 49999000, and keeps 1001"), risk);
  }

  @Test
  void onlyWhatADefaultSettingExplainsIsTooShort() {
    assertTrue(new BlockHistory(49_999_000, 50_000_000).isTooShort());
    assertTrue(new BlockHistory(49_980_000, 50_000_000).isTooShort(), "it stores catchpoints");
    assertFalse(new BlockHistory(49_970_000, 50_000_000).isTooShort());
    assertFalse(new BlockHistory(1, 10).isTooShort());
  }

  @Test
  void followingTheAdviceEndsTheWarning() {
    assertEquals(Optional.empty(), new BlockHistory(49_000_000, 50_000_000).risk());
    assertEquals(Optional.empty(), new BlockHistory(1, 30_000).risk());
  }
}
