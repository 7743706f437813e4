package dev.mallard.operations.algorand.validator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.Candidate;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.operations.family.model.validator.RegistryTraits;
import dev.mallard.operations.family.model.validator.StakeLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what the commands derive from the applications' boxes. */
final class RegistrySnapshotTest {
  private static final long DAY = 86_400;
  private static final long START = 1_000 * DAY;
  private static final RsmId CHAIN = new RsmId(4160);
  private static final BridgeAddress KEY = new RsmId(1).asAddress();
  private static final RegistryRules RULES =
      new RegistryRules(1, 10, DAY, 7 * DAY, 30 * DAY, 7 * DAY, 10 * DAY, 0);

  /**
   * Returns a registry state with a total stake of 300, and a minimum total stake of 150 for an
   * epoch to start. New bonds amount to 45, which exceeds the allowance of 30 for them.
   */
  private static RegistryState state(long epoch, long slashed) {
    return new RegistryState(epoch, START, START, 0, 300, slashed, 150, 30, 45, START, 75, START);
  }

  private static long day(long days) {
    return START + days * DAY;
  }

  private static Candidate candidate(long stake, long active, long heartbeatDay) {
    return new Candidate(KEY, stake, active, day(heartbeatDay), START);
  }

  private static void assertObstacle(String start, long days, long slashed, Candidate... list) {
    String obstacle =
        new EpochEnd(RULES, state(1, slashed), day(days)).obstacle(List.of(list)).orElse("none");
    assertTrue(obstacle.startsWith(start), obstacle);
  }

  private static EpochOutlook outlook(long epoch, long confirmed, long days, long leftFrom) {
    Bond bond =
        new Bond(Address.ZERO, 5, false, false, leftFrom, 0, leftFrom == 0 ? 0 : day(37), "", 0);
    return new RegistrySnapshot(
            CHAIN,
            RULES,
            state(epoch, 0),
            day(days),
            confirmed,
            Map.of(),
            List.of(),
            Map.of(KEY, bond),
            false,
            Optional.empty())
        .outlook(Optional.empty());
  }

  private static Member member(EpochOutlook outlook) {
    return outlook.member(KEY).orElseThrow();
  }

  @Test
  void anEpochEndsEarlyOnlyAfterEnoughChangeOrSlashing() {
    assertObstacle("it lasts", 0, 14, candidate(286, 286, 0));
    assertObstacle("none", 0, 15, candidate(285, 285, 0));
    assertObstacle("less than 5 %", 1, 0, candidate(314, 300, 1));
    assertObstacle("none", 1, 0, candidate(315, 300, 1));
    assertObstacle("none", 7, 0, candidate(300, 300, 7));
  }

  @Test
  void leavingStakeDelaysTheEndAndTheFloorPreventsIt() {
    assertObstacle("none", 1, 0, candidate(201, 201, 1));
    assertObstacle("stake is leaving", 1, 0, candidate(200, 200, 1));
    assertObstacle("none", 7, 0, candidate(150, 150, 7));
    assertObstacle("the next validator set would have 0.000149 ALGO", 7, 0, candidate(149, 149, 7));
  }

  @Test
  void offlineStakeStopsCountingAfterThirtyDaysIfItIsUnderHalf() {
    assertObstacle("too few", 30, 0, candidate(151, 151, 30), candidate(149, 149, 0));
    assertObstacle("none", 31, 0, candidate(151, 151, 31), candidate(149, 149, 0));
    assertObstacle("too few", 31, 0, candidate(150, 150, 31), candidate(150, 150, 0));
  }

  @Test
  void aKeyThatIsNotAdmittedIsListedOnlyBeforeTheFirstEpoch() {
    assertTrue(member(outlook(0, 0, 0, 0)).isListed());
    assertTrue(member(outlook(1, 1, 0, 0)).hasLeft());
  }

  @Test
  void aNodeMayStopAndShortenItsUnbondingOnceAllChainsHaveConfirmedItsExit() {
    EpochOutlook unconfirmed = outlook(2, 1, 1, 2);
    assertFalse(member(unconfirmed).hasLeft());
    assertEquals(Optional.empty(), unconfirmed.shortenedUnbonding(member(unconfirmed)));
    EpochOutlook confirmed = outlook(2, 2, 1, 2);
    assertTrue(member(confirmed).hasLeft());
    assertEquals(
        Optional.of(Instant.ofEpochSecond(day(8))),
        confirmed.shortenedUnbonding(member(confirmed)));
    EpochOutlook late = outlook(2, 2, 30, 2);
    assertEquals(Optional.empty(), late.shortenedUnbonding(member(late)));
  }

  @Test
  void onlyAnIncompleteListOfBondsIsReported() {
    RegistrySnapshot incomplete =
        new RegistrySnapshot(
            CHAIN,
            RULES,
            state(1, 0),
            START,
            1,
            Map.of(),
            List.of(),
            Map.of(),
            true,
            Optional.empty());
    String omission = incomplete.outlook(Optional.empty()).omission().orElse("none");
    assertTrue(omission.startsWith("chain 4160 has too many bonds"), omission);
    assertEquals(Optional.empty(), outlook(1, 1, 0, 0).omission());
  }

  @Test
  void oldProgramsNameTheirWeaknessesAndKeepTheVersion() {
    Optional<OldContracts> old = OldContracts.of("0.3.0", List.of("it is weak"));
    RegistryTraits traits =
        new RegistrySnapshot(
                CHAIN, RULES, state(1, 0), START, 1, Map.of(), List.of(), Map.of(), false, old)
            .outlook(Optional.empty())
            .traits();
    assertEquals("2.0", traits.version());
    assertEquals(List.of("in the programs of release 0.3.0, it is weak"), traits.weaknesses());
    assertEquals(List.of(), outlook(1, 1, 0, 0).traits().weaknesses());
  }

  @Test
  void anOverdrawnAllowanceRecoversLinearly() {
    assertEquals(
        List.of(0, 0, 3, 30),
        Stream.of(0, 5, 6, 99)
            .map(days -> outlook(1, 1, days, 0).limits().flatMap(StakeLimits::cap).orElseThrow())
            .map(cap -> cap.available().intValueExact())
            .toList());
  }

  @Test
  void theUnpaidShareAndTheDeliveryFeesAreDue() {
    BridgeAddress second = new RsmId(2).asAddress();
    StakeTable table =
        new StakeTable(
            CHAIN,
            Epoch.FIRST,
            List.of(new Validator(0, KEY, Stake.of(1)), new Validator(1, second, Stake.of(2))),
            FaultModel.bft(Stake.of(3)));
    List<Long> paid = List.of(33L, 6L);
    assertEquals(
        List.of(500, 560, 500),
        Stream.of(KEY, second, BridgeAddress.ZERO)
            .map(key -> AlgorandEarnings.fees(table, key, 100, paid, 500).due().intValueExact())
            .toList());
  }
}
