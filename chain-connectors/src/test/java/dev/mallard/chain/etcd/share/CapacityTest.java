package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CapacityTest {
  /** Returns a member that uses half of its quota, in a file of the given size. */
  private static Capacity member(long fileMib, long quotaMib) {
    return new Capacity(
        new EtcdStatus("3.6.0", 1, 1, fileMib << 20, quotaMib << 19, quotaMib << 20, List.of()));
  }

  @Test
  void aMemberIsNearlyFullIfTheNextPayloadCouldExceedASmallQuota() {
    assertTrue(member(31, 32).isNearlyFull());
    assertFalse(member(24, 32).isNearlyFull());
  }

  @Test
  void onlyASendingClusterReportsALackOfSpaceForPayloads() {
    assertTrue(member(28, 32).trouble(true).isPresent());
    assertFalse(member(28, 32).trouble(false).isPresent());
  }

  @Test
  void aLargeQuotaCanBeUsedAlmostEntirely() {
    assertFalse(member(1_960, 2_048).isNearlyFull());
    assertTrue(member(2_000, 2_048).isNearlyFull());
  }
}
