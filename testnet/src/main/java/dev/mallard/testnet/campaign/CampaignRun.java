package dev.mallard.testnet.campaign;

import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.check.CostCheck;
import dev.mallard.testnet.campaign.check.EndpointStateCheck;
import dev.mallard.testnet.campaign.check.LivenessCheck;
import dev.mallard.testnet.campaign.check.SafetyCheck;
import dev.mallard.testnet.campaign.check.TruthCheck;
import dev.mallard.testnet.campaign.check.Verdict;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs one schedule of faults to its end, or until a checked property, such as safety or liveness,
 * is violated.
 */
public final class CampaignRun {

  private static final long TICK_MILLIS = 4_000;

  /**
   * How long a run continues after its faults have ended and all traffic has arrived. It is long
   * enough for {@link TruthCheck} to detect an overdue-message warning that never clears.
   */
  private static final long QUIET_MILLIS = 80_000;

  /** The time after the last fault within which any backlog must drain. */
  private static final long DRAIN_MILLIS = 400_000;

  /**
   * How long a run continues after its faults end, if one of them is a reorg of finalized blocks.
   * Such a run cannot wait for all messages to arrive, because the reorg may halt a stream
   * permanently.
   */
  private static final long AFTER_REORG_MILLIS = 120_000;

  private final CampaignWorld world;
  private final Verdict verdict;

  /**
   * The result of a run. Equal schedules give equal results.
   *
   * @param entries the number of entries that the two Inboxes executed
   * @param requests the number of HTTP requests to all endpoints
   */
  public record Result(
      Optional<Verdict.Failure> failure, long entries, long requests, long endMillis) {}

  private CampaignRun(Schedule schedule, Consumer<String> trace) {
    this.world = new CampaignWorld(schedule, trace);
    this.verdict = new Verdict(world.time());
  }

  /**
   * Runs the schedule and blocks until it ends. {@code trace} receives a line for each notable
   * event.
   */
  public static Result run(Schedule schedule, Consumer<String> trace) {
    // The run constantly hands control to the threads of the simulated nodes (see Fibers). On a
    // virtual thread, these switches bypass the operating system's scheduler and are faster.
    return CompletableFuture.supplyAsync(
            () -> new CampaignRun(schedule, trace).run(), Thread::startVirtualThread)
        .join();
  }

  private Result run() {
    world.start(
        List.of(
            new SafetyCheck(world, verdict),
            new LivenessCheck(world, verdict),
            new EndpointStateCheck(world, verdict),
            new TruthCheck(world, verdict),
            new CostCheck(world, verdict)));
    try {
      advanceToEnd();
    } finally {
      world.fibers().killAll();
    }
    long requests =
        world.nodes().stream()
            .flatMap(node -> node.endpoints().stream())
            .mapToLong(ModelEndpoint::requests)
            .sum();
    return new Result(verdict.failure(), executed(0) + executed(1), requests, world.time().now());
  }

  private void advanceToEnd() {
    Timeline time = world.time();
    long faultsEnd = world.schedule().endMillis();
    boolean hasReorg = world.schedule().any(0, faultsEnd, it -> it.part() == Fault.Part.REORG);
    long busyAt = faultsEnd;
    while (verdict.failure().isEmpty()
        && time.now() < (hasReorg ? faultsEnd + AFTER_REORG_MILLIS : busyAt + QUIET_MILLIS)) {
      long until = time.now() + TICK_MILLIS;
      boolean hasMore = true;
      while (hasMore) {
        hasMore = time.advance(until);
      }
      world.observer().onTick();
      if (!isDrained(0) || !isDrained(1)) {
        busyAt = Math.max(busyAt, time.now());
      }
      verdict.require(
          hasReorg || busyAt < faultsEnd + DRAIN_MILLIS,
          Verdict.Property.RECOVERY,
          () ->
              "messages are still undelivered " + DRAIN_MILLIS / 1000 + " s after the last fault");
    }
  }

  private long executed(int side) {
    return world.chain(side).finalized().state().inbox().count();
  }

  private boolean isDrained(int source) {
    ModelChain chain = world.chain(source);
    return !chain.hasPendingMessages() && chain.latest().state().sent() == executed(1 - source);
  }

  /**
   * Returns a smaller failing schedule: removes, one by one, each fault without which the run still
   * violates the same property.
   */
  public static Schedule shrink(Schedule failing, Verdict.Property property) {
    Schedule smallest = failing;
    for (Fault fault : failing.faults().reversed()) {
      Schedule without =
          smallest.with(smallest.faults().stream().filter(it -> !it.equals(fault)).toList());
      if (run(without, line -> {}).failure().filter(it -> it.property() == property).isPresent()) {
        smallest = without;
      }
    }
    return smallest;
  }
}
