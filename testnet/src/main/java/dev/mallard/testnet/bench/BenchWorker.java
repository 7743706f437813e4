package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.FalseAck;
import dev.mallard.testnet.bench.contender.MallardContender;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.harness.node.JvmOptions;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * The main class of the JVM in which the replicas run. It answers each {@link Job} on its standard
 * input with a {@link Meter.Reading}, and exits when that input closes.
 */
final class BenchWorker {
  /** The prefix that distinguishes a reading from the JVM's other output. */
  static final String READING = "reading ";

  /** The command-line argument that halves the duration of throughput measurements on loopback. */
  static final String SHORT = "--short";

  static final JsonMapper JSON = JsonMapper.builder().build();
  static final int SERIES_STEP_MILLIS = 200;

  private static final int SERIES_STEPS = 50;
  private static final int MILLIS = 2_500;
  private static final int MILLIS_WHOLE_RUN = 10_000;

  /**
   * The duration of a measurement on a network with limited bandwidth, where few messages arrive
   * each second.
   */
  private static final int MILLIS_SLOW = 20_000;

  private BenchWorker() {}

  /**
   * A {@link Cell} to measure, in a form that JSON can carry, with the messages that the source
   * offers per second.
   */
  record Job(
      Cell.Kind kind,
      Protocol protocol,
      List<Long> stakes,
      int messageBytes,
      String rate,
      int roundTripMillis,
      int faulty,
      Optional<FalseAck> falseAck,
      int phiBits,
      double offered) {
    static Job of(Cell cell, double offered) {
      BenchScenario scenario = cell.scenario();
      String rate =
          switch (scenario.network()) {
            case Network.Loopback none -> "";
            case Network.Interfaces limited -> limited.rate();
            case Network.Wan wan -> wan.rate();
          };
      return new Job(
          cell.kind(),
          cell.protocol(),
          scenario.stakes(),
          scenario.messageBytes(),
          rate,
          scenario.network() instanceof Network.Wan wan ? wan.roundTripMillis() : 0,
          scenario.faulty(),
          scenario.falseAck(),
          scenario.phiBits(),
          offered);
    }

    BenchScenario scenario() {
      Network network =
          rate.isEmpty()
              ? new Network.Loopback()
              : roundTripMillis == 0
                  ? new Network.Interfaces(rate)
                  : new Network.Wan(rate, roundTripMillis);
      return new BenchScenario(stakes, messageBytes, network, faulty, falseAck, phiBits);
    }
  }

  public static void main(String[] arguments) throws IOException {
    boolean isShort = List.of(arguments).contains(SHORT);
    PrintStream out =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Job job = JSON.readValue(line, Job.class);
      // This thread keeps reading, so that it notices at once if the parent process dies.
      Thread.ofPlatform()
          .name("measurement")
          .uncaughtExceptionHandler((_, bug) -> {
            bug.printStackTrace(out);
            reply(failure(bug), out);
          })
          .start(() -> reply(measure(job, isShort), out));
    }
    System.exit(0);
  }

  private static void reply(Meter.Reading reading, PrintStream out) {
    out.println(READING + JSON.writeValueAsString(reading));
  }

  private static Meter.Reading measure(Job job, boolean isShort) {
    // No protocol inherits the garbage of the previous one, or the heap that it made the JVM grow.
    Runtime.getRuntime().gc();
    String jvm = JvmOptions.ofThisJvm(2 * job.stakes().size()).describe();
    Measurement measurement =
        new Measurement(
            job.protocol().contender(), job.scenario(), millis(job, isShort), job.offered());
    try {
      return switch (job.kind()) {
        case THROUGHPUT -> new Meter.Reading(Optional.of(measurement.run()), List.of(), jvm, "");
        case CRASH ->
            new Meter.Reading(Optional.empty(), measurement.runWithCrash(SERIES_STEPS), jvm, "");
        case TURNOVER ->
            new Meter.Reading(
                Optional.empty(),
                measurement.runWithTurnover(SERIES_STEPS, 1_000 / SERIES_STEP_MILLIS),
                jvm,
                "");
      };
    } catch (IOException e) {
      return failure(e);
    }
  }

  private static int millis(Job job, boolean isShort) {
    if (job.kind() != Cell.Kind.THROUGHPUT) {
      return SERIES_STEPS * SERIES_STEP_MILLIS;
    }
    if (job.scenario().network().isSlow()) {
      // Mallard delivers in order, so its messages arrive in bursts and need a long measurement. In
      // a small cluster, the other protocols deliver more evenly, so half the time suffices.
      boolean isEven =
          !(job.protocol().contender() instanceof MallardContender) && job.stakes().size() <= 10;
      return isEven ? MILLIS_SLOW / 2 : MILLIS_SLOW;
    }
    // Large clusters deliver fewer bundles a second, and take longer to fill their queues.
    int millis =
        job.protocol().contender().isSlowToSettle()
            ? MILLIS_WHOLE_RUN
            : MILLIS * Math.ceilDiv(job.stakes().size(), 10);
    return isShort ? millis / 2 : millis;
  }

  private static Meter.Reading failure(Throwable failure) {
    String cause = failure.getCause() == null ? "" : ": " + failure.getCause();
    return new Meter.Reading(
        Optional.empty(),
        List.of(),
        "",
        (failure instanceof IOException ? failure.getMessage() : failure.toString()) + cause);
  }
}
