package dev.mallard.operations.flow.recover;

import static dev.mallard.operations.flow.recover.Incident.NOW;
import static dev.mallard.operations.flow.recover.Incident.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CancellationsTest {
  private final Incident.Side side = new Incident().destination;

  @Test
  void aLargePayoutBehindDustComesFirst() {
    side.pausedUntil = Optional.of(NOW.plusSeconds(600));
    LongStream.rangeClosed(1, 900).forEach(number -> side.forge(number, 1, NOW));
    side.forge(901, 5_000_000_000L, day(4));
    assertEquals("cancel 901", calls().getFirst());
    assertEquals(19, calls().size());
  }

  @Test
  void ofSimilarAmountsTheEarlierComesFirst() {
    side.forge(1, 12, day(6));
    side.genuine.add(BigInteger.TWO);
    side.forge(3, 10, day(1));
    assertEquals(List.of("cancel 3", "cancel 1"), calls());
  }

  @Test
  void hugeAmountsOfOneTokenDoNotHideAnother() {
    BridgeAddress wrapped = BridgeAddress.fromHex("0x" + "11".repeat(20));
    LongStream.rangeClosed(1, 100)
        .forEach(number -> side.forge(number, wrapped, BigInteger.TWO.pow(255), day(7)));
    side.forge(101, 5, day(7));
    assertEquals("cancel 101", calls().getFirst());
  }

  @Test
  void aCouncilsOpenProposalSurvivesNewPayouts() {
    LongStream.rangeClosed(1, 9).forEach(number -> side.forge(number, 1, NOW));
    side.propose("TokenBridge.cancelRange 2 3 5", Optional.empty());
    assertEquals(List.of("cancelRange 2 6 9", "cancelRange 2 3 5", "cancelRange 2 1 2"), calls());
    assertEquals(1, steps().get(1).proposal().orElseThrow().id());
  }

  @Test
  void aProposalThatCouldCancelAGenuinePayoutIsNotAdopted() {
    side.forge(1, 2, NOW);
    side.genuine.add(BigInteger.TWO);
    side.forge(3, 1, NOW);
    for (String range : List.of("2 1 3", "2 3 4", "2 3 1", "7 1 1")) {
      side.propose("TokenBridge.cancelRange " + range, Optional.empty());
    }
    side.propose("TokenBridge.cancel 2", Optional.empty());
    assertEquals(List.of("cancel 1", "cancel 3"), calls());
    assertTrue(steps().stream().allMatch(step -> step.proposal().isEmpty()));
  }

  @Test
  void withoutRangesEachPayoutHasItsOwnCall() {
    side.forge(1, 1, NOW);
    side.forge(2, 1, NOW);
    side.hasRanges = false;
    assertEquals(List.of("cancel 1", "cancel 2"), calls());
  }

  @Test
  void everyForgedPayoutIsCancelledOnceInACallThatFits() {
    Random random = new Random(1);
    List<Long> forged = new ArrayList<>();
    long number = 0;
    while (forged.size() < 5_000) {
      number += random.nextInt(20) == 0 ? random.nextInt(1, 300) : 1;
      if (random.nextInt(100) == 0) {
        side.genuine.add(BigInteger.valueOf(number));
      } else {
        forged.add(number);
        side.forge(number, random.nextInt(1, 1_000), day(random.nextInt(7)));
      }
    }
    for (int proposal = 0; proposal < 200; proposal++) {
      long first = forged.get(random.nextInt(forged.size()));
      side.propose(
          "TokenBridge.cancelRange 2 " + first + " " + (first + random.nextInt(80)),
          Optional.empty());
    }
    List<Long> cancelled = new ArrayList<>();
    for (RecoveryStep step : steps()) {
      long first = Long.parseLong(step.call().get(step.call().size() == 2 ? 1 : 2));
      long last = Long.parseLong(step.call().getLast());
      List<Long> hit = forged.stream().filter(one -> one >= first && one <= last).toList();
      assertTrue(
          hit.size() <= Cancellations.PAYOUTS_MAX && last - first < Cancellations.NUMBERS_MAX);
      assertFalse(
          LongStream.rangeClosed(first, last)
              .mapToObj(BigInteger::valueOf)
              .anyMatch(side.genuine::contains));
      cancelled.addAll(hit);
    }
    assertEquals(forged, cancelled.stream().sorted().toList());
  }

  private List<RecoveryStep> steps() {
    return Cancellations.of(side.build(), side.payouts());
  }

  private List<String> calls() {
    return steps().stream()
        .map(step -> String.join(" ", step.call()).replace("TokenBridge.", ""))
        .toList();
  }
}
