package dev.mallard.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("EPOCH-1")
final class EpochTablesTest {
  private static final StakeTable FIRST = TestTables.of(1, 40, 30, 20, 10);

  private final EpochTables tables = new EpochTables(FIRST);

  private static StakeTable of(long epoch, long... stakes) {
    StakeTable made = TestTables.of(1, stakes);
    return new StakeTable(made.rsm(), new Epoch(epoch), made.validators(), made.faultModel());
  }

  @Test
  void eachSetCertifiesUntilTheNextSetStarts() {
    StakeTable second = of(2, 10, 20);
    StakeTable third = of(3, 1);
    assertTrue(tables.add(new EpochStart(third, 20)));
    assertTrue(tables.add(new EpochStart(second, 10)), "sets may be added in any order");
    assertEquals(third, tables.newest());
    assertEquals(Optional.of(FIRST), tables.of(new Epoch(1), 9));
    assertEquals(Optional.empty(), tables.of(new Epoch(1), 10));
    assertEquals(Optional.empty(), tables.of(new Epoch(2), 9));
    assertEquals(Optional.of(second), tables.of(new Epoch(2), 19));
    assertEquals(Optional.of(second), tables.of(new Epoch(2)), "an ended epoch's set stays known");
    assertEquals(third, tables.at(1_000));
  }

  @Test
  void firstSetAddedForAnEpochWinsUntilTheLocalChainOverridesIt() {
    StakeTable claimed = of(2, 1);
    StakeTable real = of(2, 10, 20);
    assertTrue(tables.add(new EpochStart(claimed, 5)));
    assertFalse(tables.add(new EpochStart(real, 10)));
    assertEquals(claimed, tables.newest());
    assertTrue(tables.settle(new BelievedTable(new EpochStart(real, 10), Optional.empty())));
    assertFalse(tables.settle(new BelievedTable(new EpochStart(real, 12), Optional.empty())));
    assertEquals(Optional.of(real), tables.of(new Epoch(2), 10));
    assertEquals(FIRST, tables.at(9));
  }

  @Test
  @Tag("EPOCH-5")
  @Tag("EPOCH-8")
  void onlyTrustedSetsMaySignOldBundles() {
    StakeTable second = of(2, 10, 20);
    tables.add(new EpochStart(second, 10));
    assertEquals(Optional.of(FIRST), tables.signers(new Epoch(1), 9));
    assertEquals(Optional.empty(), tables.signers(new Epoch(1), 10), "its epoch was over");
    assertEquals(
        Optional.of(second), tables.signers(new Epoch(2), 9), "a later set may re-sign the bundle");

    tables.settle(new BelievedTable(new EpochStart(FIRST, 5), Optional.of(9_000L)));
    tables.onTime(9_000);
    assertTrue(tables.isBelieved(new Epoch(1)));
    tables.onTime(9_001);
    assertFalse(tables.isBelieved(new Epoch(1)));
    assertEquals(Optional.empty(), tables.signers(new Epoch(1), 9));
    assertEquals(Optional.of(second), tables.signers(new Epoch(2), 9));
    assertFalse(tables.settle(new BelievedTable(new EpochStart(second, 10), Optional.empty())));
    tables.onTime(Long.MAX_VALUE - 1);
    assertTrue(tables.isBelieved(new Epoch(2)));
  }

  @Test
  @Tag("EPOCH-5")
  void trustReturnsWhenAWrongClockIsCorrected() {
    BelievedTable trusted = new BelievedTable(new EpochStart(FIRST, 5), Optional.of(9_000L));
    tables.settle(trusted);
    tables.onTime(50_000);
    tables.settle(trusted);
    assertFalse(
        tables.isBelieved(new Epoch(1)),
        "adopting the set again does not extend its trusting period");
    tables.onTime(1_000);
    assertTrue(tables.isBelieved(new Epoch(1)));
  }

  /**
   * If a stream is stalled, a node can read a new validator set from the source's StakeRegistry
   * before the stream announces it.
   */
  @Test
  @Tag("EPOCH-8")
  void setKnownInAdvanceCertifiesOnceTheStreamReachesItsEpoch() {
    StakeTable second = of(2, 10, 20);
    assertTrue(tables.add(new EpochStart(second, EpochStart.TO_COME)));
    assertFalse(tables.add(new EpochStart(second, EpochStart.TO_COME)));
    assertEquals(second, tables.newest());
    assertEquals(FIRST, tables.at(1_000));
    assertTrue(tables.add(new EpochStart(second, 10)));
    assertFalse(tables.add(new EpochStart(second, 11)));
    assertEquals(FIRST, tables.at(9));
    assertEquals(second, tables.at(10));
  }

  @Test
  @Tag("G-4")
  void oldestSetsAreForgottenOnceNoBundleNeedsThem() {
    for (int epoch = 2; epoch <= EpochTables.KEPT_MAX + 1; epoch++) {
      assertTrue(tables.add(new EpochStart(of(epoch, 10 + epoch), 10L * epoch)));
    }
    assertEquals(Optional.empty(), tables.onSettled(18), "a node that catches up needs them all");
    assertEquals(Optional.of(FIRST), tables.of(new Epoch(1)));
    assertEquals(Optional.of(new Epoch(2)), tables.onSettled(19));
    assertEquals(Optional.empty(), tables.of(new Epoch(1)));
    assertFalse(tables.isKnown(FIRST.replica(3)));
    assertTrue(tables.isKnown(FIRST.replica(0)));
  }
}
