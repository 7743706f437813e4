package dev.mallard.testnet.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.campaign.check.Verdict;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.campaign.schedule.Schedule.Cadence;
import dev.mallard.testnet.campaign.schedule.ScheduleGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a short generated campaign, and fixed schedules for faults that users have encountered. */
@Tag("system")
final class CampaignTest {

  private static final long START = 60_000;

  private static CampaignRun.Result run(Schedule schedule) {
    return CampaignRun.run(schedule, line -> {});
  }

  private static CampaignRun.Result requireClean(Schedule schedule) {
    CampaignRun.Result result = run(schedule);
    assertEquals(Optional.empty(), result.failure(), () -> String.join("\n", schedule.describe()));
    assertTrue(result.entries() > 0);
    return result;
  }

  /**
   * Returns a schedule in which chain a has one validator with one endpoint, and chain b has {@code
   * validators} validators, each with {@code urls} RPC endpoints of which {@code quorum} must
   * agree.
   */
  private static Schedule schedule(
      Cadence cadence, int validators, int urls, int quorum, Fault... faults) {
    Schedule.Endpoint endpoint = new Schedule.Endpoint(10, 100, 10_000);
    Schedule.Node plain = new Schedule.Node(List.of(endpoint), 1);
    Schedule.Node node = new Schedule.Node(Collections.nCopies(urls, endpoint), quorum);
    int blockMillis = cadence == Cadence.RARE_EMPTY ? 60_000 : 2_000;
    List<Schedule.Chain> chains =
        List.of(
            new Schedule.Chain(Cadence.PERIODIC, 2_000, 0, false, List.of(plain)),
            new Schedule.Chain(
                cadence, blockMillis, 0, false, Collections.nCopies(validators, node)));
    long end = Stream.of(faults).mapToLong(Fault::untilMillis).max().orElseThrow();
    return new Schedule(1, chains, 10_000, List.of(faults), end);
  }

  /** Returns a fault of the first endpoint of node b0, the first validator of chain b. */
  private static Fault fault(Part part, Mode mode, int seconds, int percent, long amount) {
    return new Fault(part, mode, 1, 0, 0, START, START + 1_000L * seconds, percent, amount);
  }

  /**
   * Returns a seed's schedule with only the parts that it had when it found a bug. Parts that the
   * generator has gained since then could hide that bug.
   */
  private static Schedule pinned(long seed, Part... parts) {
    Schedule drawn = ScheduleGenerator.draw(seed);
    Set<Part> kept = Set.of(parts);
    List<Fault> faults = drawn.faults().stream().filter(it -> kept.contains(it.part())).toList();
    assertEquals(kept, faults.stream().map(Fault::part).collect(Collectors.toSet()));
    long end = faults.stream().mapToLong(Fault::untilMillis).max().orElseThrow();
    return new Schedule(seed, drawn.chains(), drawn.messageMillis(), faults, end);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3, 4, 5})
  void generatedSchedulesHoldAllProperties(long seed) {
    requireClean(ScheduleGenerator.draw(seed));
  }

  @Test
  void aSilentMinimumIsPaidOnAChainThatMakesNoBlockWithoutIt() {
    requireClean(pinned(389, Part.LOGS, Part.RESTART, Part.FEES, Part.MIN_PRICE));
  }

  @Test
  void aNodeThatGaveUpAStalledDeliveryNoticesThatItsPoolHasRecovered() {
    requireClean(
        pinned(
            375,
            Part.POOL,
            Part.HEAD,
            Part.SIGNER,
            Part.FINALITY,
            Part.CLOCK,
            Part.FEES,
            Part.MIN_PRICE,
            Part.MIN_GAS,
            Part.CHAIN_ID));
  }

  @Test
  void anOverdueWarningLastsWhileTheEventsOfAnOutageAreRead() {
    requireClean(
        pinned(481, Part.HEAD, Part.STATE, Part.LOGS, Part.NETWORK, Part.CADENCE, Part.RESTART));
  }

  @Test
  void aLongRefusedTransactionIsGivenUpAsSoonAsThePoolEvictsIt() {
    requireClean(
        pinned(
            650,
            Part.CADENCE,
            Part.FORGERY,
            Part.SIGNER,
            Part.RESTART,
            Part.STATE,
            Part.MIN_GAS,
            Part.HALT));
  }

  @Test
  void aNodeWithAQuorumCatchesUpBehindEmptiedLogs() {
    requireClean(
        pinned(
            694,
            Part.NOISE,
            Part.LOGS,
            Part.RESTART,
            Part.FINALITY,
            Part.TRANSPORT,
            Part.GAS_RULES,
            Part.STATE,
            Part.HEAD,
            Part.CHAIN_ID));
  }

  @Test
  void aNodeWithoutATurnBecomesReadyWhenRefusalsEnd() {
    requireClean(
        pinned(493, Part.HALT, Part.POOL, Part.STATE, Part.RESTART, Part.FINALITY, Part.HEAD));
  }

  @Test
  void aNodeBecomesReadyAfterAnotherHasMadeItsDeliveryOfTooLittleGas() {
    requireClean(pinned(628, Part.NOISE, Part.MIN_PRICE, Part.MIN_GAS, Part.POOL, Part.SIGNER));
  }

  @Test
  void aProbeForMoreGasKeepsItsLimitTight() {
    requireClean(pinned(650, Part.RESTART, Part.STATE, Part.MIN_GAS, Part.HALT));
  }

  @Test
  void aRunIsRepeatable() {
    Schedule schedule =
        schedule(Cadence.PERIODIC, 2, 2, 1, fault(Part.NOISE, Mode.ERROR, 30, 20, 0));
    assertEquals(requireClean(schedule), run(schedule));
  }

  @Test
  void aRestartedNodeCatchesUpBehindRandomFailures() {
    requireClean(
        schedule(
            Cadence.PERIODIC,
            1,
            1,
            1,
            fault(Part.NOISE, Mode.ERROR, 400, 20, 0),
            fault(Part.RESTART, Mode.ERROR, 150, 100, 0)));
  }

  @Test
  @Tag("EPOCH-5")
  void aClockThatJumpsAheadNeedsNoRestart() {
    long days = Duration.ofDays(40).toMillis();
    requireClean(schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.CLOCK, Mode.WRONG, 10, 100, days)));
  }

  @Test
  void anEndpointThatHoldsTransactionsNeitherBlocksNorRaisesFees() {
    requireClean(schedule(Cadence.PERIODIC, 1, 2, 1, fault(Part.POOL, Mode.STALL, 250, 100, 1)));
  }

  @Test
  @Tag("OUT-2")
  void anotherChainBehindTheUrlIsNoReorg() {
    requireClean(
        schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.CHAIN_ID, Mode.WRONG, 100, 100, 1)));
  }

  @Test
  @Tag("OUT-2")
  void aHaltEndsWhenTheStoredBlocksAreBack() {
    requireClean(schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.NETWORK, Mode.WRONG, 40, 100, 0)));
  }

  @Test
  @Tag("OUT-2")
  void aRealReorgStaysHaltedAcrossARestart() {
    Fault restart =
        new Fault(Part.RESTART, Mode.ERROR, 1, 0, 0, 2 * START, 2 * START + 5_000, 100, 0);
    requireClean(
        schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.REORG, Mode.WRONG, 1, 100, 0), restart));
  }

  @Test
  @Tag("OUT-2")
  void aRealReorgHaltsTheStreamAlsoWhileTheBackupIsDown() {
    Fault down = new Fault(Part.TRANSPORT, Mode.ERROR, 1, 0, 1, 0, 10 * START, 100, 0);
    Schedule schedule =
        schedule(Cadence.PERIODIC, 1, 2, 1, fault(Part.REORG, Mode.WRONG, 1, 100, 0));
    requireClean(schedule.with(List.of(schedule.faults().getFirst(), down)));
  }

  @Test
  @Tag("OUT-2")
  void aStalledEndpointDoesNotHideAReorgThatTheBackupHasSeen() {
    Fault stalled = new Fault(Part.HEAD, Mode.STALL, 1, 0, 0, START - 1, 5 * START, 100, 0);
    Fault down = new Fault(Part.TRANSPORT, Mode.ERROR, 1, 0, 0, START + 45_000, 5 * START, 100, 0);
    requireClean(
        schedule(
            Cadence.PERIODIC, 1, 2, 1, fault(Part.REORG, Mode.WRONG, 1, 100, 0), stalled, down));
  }

  /**
   * A node whose RPC endpoint rejects new transactions must keep reporting that it is not ready.
   * This must hold even though the node seldom retries, because the three other validators submit
   * the deliveries.
   */
  @ParameterizedTest
  @CsvSource({"ERROR, 0", "WRONG, 1"})
  void aNodeWhosePoolRefusesOnlyNewTransactionsStaysUnready(Mode mode, long variant) {
    Schedule schedule =
        schedule(Cadence.PERIODIC, 4, 1, 1, fault(Part.POOL, mode, 600, 100, variant));
    List<String> trace = new ArrayList<>();
    assertEquals(Optional.empty(), CampaignRun.run(schedule, trace::add).failure());
    assertTrue(
        trace.stream()
            .anyMatch(line -> line.contains("b0 shows") && line.contains("the chain node says")));
  }

  @Test
  void aQuorumOfUrlsThatLedToAnotherNetworkNeedsNoRestart() {
    Fault second = new Fault(Part.NETWORK, Mode.WRONG, 1, 0, 1, START, START + 40_000, 100, 0);
    requireClean(
        schedule(Cadence.PERIODIC, 1, 2, 2, fault(Part.NETWORK, Mode.WRONG, 40, 100, 0), second));
  }

  @Test
  void aForkedBackupDoesNotTurnAnOutageIntoAReorg() {
    Fault forked = new Fault(Part.NETWORK, Mode.WRONG, 1, 0, 1, START / 2, 4 * START, 100, 0);
    Schedule schedule =
        schedule(Cadence.PERIODIC, 1, 2, 1, fault(Part.TRANSPORT, Mode.ERROR, 60, 100, 0), forked);
    List<String> trace = new ArrayList<>();
    assertEquals(Optional.empty(), CampaignRun.run(schedule, trace::add).failure());
    assertEquals(List.of(), trace.stream().filter(line -> line.contains("halt")).toList());
  }

  @Test
  void aLaggingBackendOfALoadBalancerLeavesTheNodeReady() {
    requireClean(schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.HEAD, Mode.LAG, 200, 33, 6_000)));
  }

  /**
   * In variants 0 and 2, the chain's minimum gas limit rises between a transaction's gas estimate
   * and its arrival in the pool. In variants 1 and 5, it rises while the transaction is pending.
   */
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 5})
  void deliveriesFollowARisingGasMinimum(long variant) {
    requireClean(
        schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.MIN_GAS, Mode.ERROR, 40, 100, variant)));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 2})
  void deliveriesFollowARisingMinimumPrice(long variant) {
    requireClean(
        schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.MIN_PRICE, Mode.ERROR, 20, 100, variant)));
  }

  @ParameterizedTest
  @CsvSource({"PRUNING, ERROR, 0", "PRUNING, ERROR, 1", "HISTORY, ERROR, 1", "HISTORY, LAG, 50000"})
  void aNodeRestartsBehindAChainNodeThatLacksHistory(Part part, Mode mode, long variant) {
    int seconds = part == Part.PRUNING ? 1 : 200;
    requireClean(
        schedule(
            Cadence.PERIODIC,
            1,
            1,
            1,
            fault(part, mode, seconds, 100, variant),
            fault(Part.RESTART, Mode.ERROR, 150, 100, 0)));
  }

  /**
   * Runs a schedule, asserts that the run violates none of the campaign's properties, and returns
   * its trace.
   */
  private static List<String> cleanTrace(Schedule schedule) {
    List<String> trace = new ArrayList<>();
    assertEquals(Optional.empty(), CampaignRun.run(schedule, trace::add).failure());
    return trace;
  }

  private static List<String> lines(List<String> trace, String text) {
    return trace.stream().filter(line -> line.contains(text)).toList();
  }

  /**
   * The cases are a remote signer that hangs, is unreachable, refuses to sign, signs with another
   * key, and responds without a signature.
   */
  @ParameterizedTest
  @CsvSource({"STALL, 0", "ERROR, 0", "ERROR, 1", "WRONG, 0", "WRONG, 1"})
  void aFailingSignerIsNamedAndNeedsNoRestart(Mode mode, long variant) {
    List<String> trace =
        cleanTrace(schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.SIGNER, mode, 60, 100, variant)));
    assertFalse(lines(trace, "signer: the signer at").isEmpty());
  }

  /**
   * The fault makes a request of the node hang. Its response still arrives, shortly before the run
   * would end.
   */
  @ParameterizedTest
  @CsvSource({"STUCK_FOLLOWER, follower", "STUCK_SUBMITTER, submitter"})
  void onlyTheWatchdogCuresAPlantedStall(Part part, String name) {
    Schedule schedule =
        schedule(Cadence.PERIODIC, 1, 1, 1, fault(part, Mode.STALL, 150, 100, 215_000));
    assertTrue(run(schedule).failure().isPresent());

    List<String> trace = cleanTrace(schedule.withWatchdog(60));
    List<String> rebuilds = lines(trace, " rebuilds its ");
    assertEquals(1, rebuilds.size(), rebuilds::toString);
    assertTrue(rebuilds.getFirst().contains("b0 rebuilds its " + name), rebuilds::toString);
    assertFalse(lines(lines(trace, name), "no progress for").isEmpty());
    int late = trace.indexOf(lines(trace, "late response").getFirst());
    assertEquals(
        List.of(), lines(trace.subList(late, trace.size()), "b0").stream().skip(1).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "PERIODIC, TRANSPORT, ERROR, 0",
    "PERIODIC, SIGNER, LAG, 900",
    "PERIODIC, REORG, WRONG, 0",
    "NO_EMPTY, CLOCK, WRONG, 90000"
  })
  void theWatchdogIgnoresWhatIsNoStall(Cadence cadence, Part part, Mode mode, long amount) {
    Schedule schedule = schedule(cadence, 1, 1, 1, fault(part, mode, 200, 100, amount));
    assertEquals(List.of(), lines(cleanTrace(schedule.withWatchdog(60)), " rebuilds its "));
  }

  @Test
  void theWatchdogIgnoresAMissingQuorum() {
    Schedule schedule =
        schedule(Cadence.PERIODIC, 2, 1, 1, fault(Part.RESTART, Mode.ERROR, 200, 100, 0));
    assertEquals(List.of(), lines(cleanTrace(schedule.withWatchdog(60)), " rebuilds its "));
  }

  /**
   * These faults lie outside the node, but to the node they look as if one of its own parts were
   * stuck on stale state.
   */
  @ParameterizedTest
  @CsvSource({
    "HALT, STALL, follower",
    "POOL, ERROR, submitter",
    "POOL, STALL, submitter",
    "SIGNER, STALL, signer"
  })
  void aNeedlessRebuildDoesNoHarm(Part part, Mode mode, String name) {
    Schedule schedule = schedule(Cadence.PERIODIC, 1, 1, 1, fault(part, mode, 200, 100, 1));
    List<String> rebuilds = lines(cleanTrace(schedule.withWatchdog(60)), " rebuilds its ");
    assertFalse(rebuilds.isEmpty());
    assertEquals(rebuilds, lines(rebuilds, "b0 rebuilds its " + name));
  }

  @Test
  void theNodeReturnsToItsPreferredEndpoint() {
    requireClean(
        schedule(Cadence.PERIODIC, 1, 2, 1, fault(Part.TRANSPORT, Mode.ERROR, 10, 100, 0)));
  }

  @Test
  @Tag("DLV-2")
  void aRestartOnAChainWithRareBlocksDelaysNoDelivery() {
    requireClean(
        schedule(
            Cadence.RARE_EMPTY,
            2,
            1,
            1,
            fault(Part.POOL, Mode.STALL, 100, 100, 1),
            new Fault(Part.RESTART, Mode.ERROR, 1, 1, 0, START, START + 110_000, 100, 0)));
  }

  @Test
  void nodesOfBothChainsWarnWhileTheDestinationIsHalted() {
    requireClean(schedule(Cadence.PERIODIC, 1, 1, 1, fault(Part.HALT, Mode.STALL, 200, 100, 0)));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("OUT-5")
  void onlyAQuorumProtectsAgainstAForger(long variant) {
    Fault forgery = fault(Part.FORGERY, Mode.WRONG, 200, 100, variant);
    requireClean(schedule(Cadence.PERIODIC, 1, 3, 2, forgery));
    assertEquals(
        Optional.of(Verdict.Property.SAFETY),
        run(schedule(Cadence.PERIODIC, 1, 3, 1, forgery)).failure().map(Verdict.Failure::property));
  }
}
