package dev.mallard.testnet.bench;

import com.sun.management.OperatingSystemMXBean;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.Replica;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import dev.mallard.testnet.bench.contender.MallardContender;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.scenarios.TemporaryFolder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;

/**
 * Measures one protocol (the contender) on a newly started pair of clusters.
 *
 * @param millis the measurement time, which is extended if no message arrives within it. If the
 *     contender {@link Contender#isSlowToSettle is slow to settle}, {@link #run()} also includes
 *     the wait for the last message
 * @param offered the messages that the source offers each second, or 0 for an unlimited supply
 */
record Measurement(Contender contender, BenchScenario scenario, int millis, double offered) {

  /**
   * The longest wait for messages to arrive, such as those still in flight when the source stops
   * sending.
   */
  private static final Duration ARRIVAL_TIMEOUT = Duration.ofMinutes(3);

  /**
   * The number of batches over which the messages per batch are averaged, to convert the offered
   * rate into batches per second. An average is needed because a large message can span several
   * batches.
   */
  private static final int RATE_BATCHES = 1_000_000;

  Measurement(Contender contender, BenchScenario scenario, int millis) {
    this(contender, scenario, millis, 0);
  }

  /**
   * A snapshot of elapsed time, CPU time, delivered messages, bytes between the clusters and
   * compilation time.
   */
  private record Sample(long nanos, long cpuNanos, long messages, long bytes, long compileMillis) {}

  /** The traffic between the clusters, as in {@link MeasurementResult}. */
  private record Traffic(double wireBytes, double crossings) {}

  /** Returns the start of the names of the folders that the given process measures in. */
  static String folderPrefix(long pid) {
    return "bench-" + pid + "-";
  }

  static Path parentFolder() throws IOException {
    return Files.createDirectories(Checkout.home().resolve("target"));
  }

  /** The components of a measurement in progress. */
  private record Run(
      Contender contender,
      Clusters clusters,
      Contender.Running running,
      Batches batches,
      SourceLimit limit) {
    long delivered() {
      return contender.delivered(clusters);
    }

    Sample sample() {
      var compiler = ManagementFactory.getCompilationMXBean();
      var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
      return new Sample(
          System.nanoTime(),
          system.getProcessCpuTime() + running.helperCpuNanos(),
          delivered(),
          clusters.traffic().bytes(),
          compiler == null ? 0 : compiler.getTotalCompilationTime());
    }

    /**
     * Waits until more than the given number of messages are delivered. On a busy machine, some
     * contenders start slowly or deliver in large bursts.
     */
    void awaitMoreThan(long messages) throws IOException {
      if (!awaitDelivered(messages + 1)) {
        throw new IOException(
            contender.title() + ": nothing arrived in " + ARRIVAL_TIMEOUT.toSeconds() + " s");
      }
    }

    /**
     * Stops the source from generating messages, waits until all that it generated are delivered,
     * and returns their number.
     */
    long awaitAll() throws IOException {
      long messages = batches.messagesUpTo(limit.end());
      if (!awaitDelivered(messages)) {
        String share = " has delivered " + delivered() + " of " + messages + " messages, ";
        throw new IOException(
            contender.title()
                + share
                + ARRIVAL_TIMEOUT.toSeconds()
                + " s after the last one was sent");
      }
      return messages;
    }

    private boolean awaitDelivered(long messages) {
      return Await.until(
          ARRIVAL_TIMEOUT,
          () -> {
            running.check();
            return delivered() >= messages;
          });
    }
  }

  /** The action that is performed while the contender transmits. */
  @FunctionalInterface
  private interface Action {
    void perform(Run run) throws IOException, InterruptedException;
  }

  MeasurementResult run() throws IOException {
    return contender.isSlowToSettle() ? runWhole() : runSteady();
  }

  /**
   * Measures from the start of transmission until the last message has arrived. This is for
   * protocols whose source can run seconds ahead of the destination: a shorter sample would count
   * the work of only one cluster.
   */
  private MeasurementResult runWhole() throws IOException {
    Sample[] samples = new Sample[2];
    Optional<Traffic> traffic =
        fromStart(run -> {
          Sample now = run.sample();
          samples[0] = new Sample(now.nanos(), now.cpuNanos(), 0, 0, now.compileMillis());
          TimeUnit.MILLISECONDS.sleep(millis);
          run.awaitMoreThan(0);
          run.awaitAll();
          samples[1] = run.sample();
        });
    return result(samples[0], samples[1], traffic);
  }

  private MeasurementResult runSteady() throws IOException {
    Sample[] samples = new Sample[2];
    Optional<Traffic> traffic =
        afterWarmUp(run -> {
          // Take both samples just after a delivery. Otherwise an interval with few deliveries
          // would have a large rounding error.
          run.awaitMoreThan(run.delivered());
          samples[0] = run.sample();
          TimeUnit.MILLISECONDS.sleep(millis);
          run.awaitMoreThan(run.delivered());
          samples[1] = run.sample();
        });
    return result(samples[0], samples[1], traffic);
  }

  /**
   * Measures throughput over time. Halfway through, as many replicas of each cluster crash as it
   * tolerates.
   *
   * @param steps the number of intervals into which the time is divided
   * @return the messages per second in each interval
   */
  List<Double> runWithCrash(int steps) throws IOException {
    return run(
        steps,
        (run, step) -> {
          if (step == steps / 2) {
            run.clusters().all().stream()
                .filter(replica -> scenario.withThirdCrashed().isFaulty(replica.index()))
                .forEach(run.running()::crash);
          }
        });
  }

  /**
   * Measures throughput over time while the source's validator set changes repeatedly. Each change
   * rotates the stakes by one replica.
   *
   * @param steps the number of intervals into which the time is divided
   * @param changeSteps the number of intervals between two changes
   * @return the messages per second in each interval
   */
  List<Double> runWithTurnover(int steps, int changeSteps) throws IOException {
    return run(
        steps,
        (run, step) -> {
          if (step % changeSteps == changeSteps / 2) {
            StakeTable next = rotated(run.clusters().source(), 2 + step / changeSteps);
            run.limit().beforeNext(batch -> run.batches().replace(batch, next));
          }
        });
  }

  /**
   * Returns the validator set of the given epoch. It has the validators of the first epoch's set,
   * with the list of stakes rotated by {@code epoch - 1} positions.
   */
  private static StakeTable rotated(StakeTable first, int epoch) {
    List<Validator> validators = new ArrayList<>();
    for (int i = 0; i < first.size(); i++) {
      Stake stake = first.stakes().get((i + epoch - 1) % first.size());
      validators.add(new Validator(i, first.replica(i).key(), stake));
    }
    return new StakeTable(first.rsm(), new Epoch(epoch), validators, first.faultModel());
  }

  private List<Double> run(int steps, ObjIntConsumer<Run> atStep) throws IOException {
    List<Double> series = new ArrayList<>();
    var _ =
        afterWarmUp(run -> {
          Sample before = run.sample();
          for (int step = 0; step < steps; step++) {
            atStep.accept(run, step);
            TimeUnit.MILLISECONDS.sleep(millis / steps);
            Sample after = run.sample();
            series.add(
                1e9 * (after.messages() - before.messages()) / (after.nanos() - before.nanos()));
            before = after;
          }
        });
    return series;
  }

  /**
   * Starts the clusters and the protocol under test, lets them warm up, and then runs the action.
   */
  private Optional<Traffic> afterWarmUp(Action action) throws IOException {
    return fromStart(run -> {
      int settleMillis = contender.isSlowToSettle() ? millis : 0;
      TimeUnit.MILLISECONDS.sleep(
          settleMillis
              + Math.max(
                  contender.warmUpMillis(),
                  scenario.network().warmUpMillis(scenario.stakes().size())));
      run.awaitMoreThan(0);
      action.perform(run);
    });
  }

  /**
   * Starts the clusters and the contender, runs the action, and then waits for all messages if
   * {@link #isDrained}.
   *
   * @return the traffic of the whole run; empty if it did not wait
   */
  private Optional<Traffic> fromStart(Action action) throws IOException {
    Batches batches = contender.batches(scenario.messageBytes());
    SourceLimit limit =
        new SourceLimit(
            offered * RATE_BATCHES / batches.messagesUpTo(RATE_BATCHES), System::nanoTime);
    try (TemporaryFolder folder =
            new TemporaryFolder(parentFolder(), folderPrefix(ProcessHandle.current().pid()));
        Clusters clusters = Clusters.connected(scenario, contender, batches, folder.path());
        Contender.Running running =
            contender.start(clusters, scenario, batches, limit, folder.path())) {
      Run run = new Run(contender, clusters, running, batches, limit);
      action.perform(run);
      running.check();
      long bundles = limit.end();
      if (!isDrained()) {
        return Optional.empty();
      }
      double payload =
          (double) (contender.isLossless() ? run.awaitAll() : run.delivered())
              * scenario.messageBytes();
      double crossings =
          !contender.isLossless()
              ? 0
              : (double) clusters.destinations().stream().mapToLong(Replica::crossings).sum()
                  / bundles;
      return Optional.of(new Traffic(clusters.traffic().bytes() / payload, crossings));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /**
   * Returns whether the run of a lossless protocol waits for every message that was sent. A run of
   * Mallard always does. Other protocols do not on a limited network, where their send queues take
   * minutes to empty, and waiting cannot change the measured throughput.
   */
  private boolean isDrained() {
    return contender instanceof MallardContender || !scenario.network().isSlow();
  }

  private MeasurementResult result(Sample before, Sample after, Optional<Traffic> whole) {
    double messages = after.messages() - before.messages();
    double seconds = (after.nanos() - before.nanos()) / 1e9;
    Traffic traffic =
        whole.orElse(
            new Traffic((after.bytes() - before.bytes()) / messages / scenario.messageBytes(), 0));
    return new MeasurementResult(
        messages / seconds,
        (after.cpuNanos() - before.cpuNanos()) / 1e3 / messages,
        traffic.wireBytes(),
        traffic.crossings(),
        (after.compileMillis() - before.compileMillis()) / 1e3 / seconds);
  }
}
