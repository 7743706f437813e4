package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.FalseAck;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.report.StrategyFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An experiment modelled on Picsou's evaluation (OSDI'25, section 6): a series of scenarios, each
 * run with every contender (protocol under test).
 *
 * @param paper the corresponding result of the paper; empty if it has none
 */
record Experiment(
    Topic topic, String title, String paper, List<Step> steps, List<Protocol> protocols) {
  /** One scenario of an experiment, with a title that names how it differs from the others. */
  record Step(String title, BenchScenario scenario, Load load) {
    Step(String title, BenchScenario scenario) {
      this(title, scenario, Load.UNLIMITED);
    }

    Cell cell(Protocol protocol) {
      return new Cell(Cell.Kind.THROUGHPUT, protocol, scenario, load);
    }
  }

  static final int SMALL = 100;
  private static final int LARGE = 1_000_000;
  private static final String NIC = "50mbit";

  /**
   * Returns whether a {@link Cell} of this experiment gives one of the benchmark's main figures.
   * Those are measured several times by default.
   */
  boolean isHeadline(Cell cell) {
    return switch (topic) {
      case SIZES ->
          List.of(SMALL, LARGE).contains(cell.scenario().messageBytes())
              && List.of(
                      Protocol.VALIDATOR,
                      Protocol.PLAIN,
                      Protocol.SIGNATURES,
                      Protocol.DISK,
                      Protocol.ALL_TO_ALL,
                      Protocol.ALL_TO_ALL_DISK,
                      Protocol.LEADER_TO_LEADER)
                  .contains(cell.protocol());
      case NIC -> cell.protocol() == Protocol.PLAIN && cell.replicas() == 19;
      case OVERLOAD -> true;
      default -> false;
    };
  }

  /**
   * Returns the protocols that the Picsou paper compares: unsigned, in-memory Mallard and the
   * baselines.
   */
  private static List<Protocol> paperProtocols() {
    return List.of(
        Protocol.PLAIN,
        Protocol.ONE_SHOT,
        Protocol.ALL_TO_ALL,
        Protocol.LEADER_TO_LEADER,
        Protocol.ONE_TO_QUORUM,
        Protocol.KAFKA);
  }

  static List<Protocol> withoutKafka(List<Protocol> protocols) {
    return protocols.stream().filter(protocol -> protocol != Protocol.KAFKA).toList();
  }

  /** Returns a single experiment with all protocols at each of the given message sizes. */
  static List<Experiment> quick(List<Integer> messageBytes, int replicas, Network network) {
    return List.of(
        bySize(
            replicas + " replicas per cluster, " + network.title(),
            messageBytes,
            BenchScenario.of(replicas, SMALL).over(network)));
  }

  /** Returns all experiments of the full benchmark. */
  static List<Experiment> full() {
    return List.of(
        bySize(
            "4 replicas per cluster, over loopback",
            List.of(SMALL, 10_000, LARGE),
            BenchScenario.of(4, SMALL)),
        byReplicas(StrategyFigure.SMALL, SMALL, new Network.Loopback()),
        byReplicas(StrategyFigure.LARGE, LARGE, new Network.Loopback()),
        byReplicas("large messages, NICs limited to " + NIC, LARGE, new Network.Interfaces(NIC)),
        overWan(),
        overload(4),
        overload(19),
        byStake(),
        withCrashed(),
        withByzantine());
  }

  private static Experiment bySize(
      String title, List<Integer> messageBytes, BenchScenario scenario) {
    return new Experiment(
        Topic.SIZES,
        title,
        scenario.equals(BenchScenario.of(4, SMALL))
            ? "Fig. 7: 2.5x the throughput of all-to-all at 100 B, 3.2x at 1 MB"
            : "",
        messageBytes.stream()
            .distinct()
            .map(bytes -> new Step(size(bytes) + " messages", scenario.of(bytes)))
            .toList(),
        List.of(Protocol.values()));
  }

  private static String size(int bytes) {
    return bytes % 1_000_000 == 0
        ? bytes / 1_000_000 + " MB"
        : bytes % 1_000 == 0 ? bytes / 1_000 + " kB" : bytes + " B";
  }

  private static Experiment byReplicas(String title, int bytes, Network network) {
    return new Experiment(
        network.isSlow() ? Topic.NIC : Topic.REPLICAS,
        title,
        "Fig. 7: with 19 replicas, 6.6x the throughput of all-to-all, 4.4x leader-to-leader and"
            + " 4.9x one-to-(u + 1) at 100 B; over 12x each of them at 1 MB",
        IntStream.of(4, 7, 10, 19)
            .mapToObj(n -> new Step(n + " replicas", BenchScenario.of(n, bytes).over(network)))
            .toList(),
        network.isSlow() ? paperProtocols() : withoutKafka(paperProtocols()));
  }

  private static Experiment overWan() {
    return new Experiment(
        Topic.WAN,
        Network.Wan.SMALL.title() + ", messages of 10 kB",
        "Fig. 8ii, at 170 Mbit/s and 1 MB: 12x the throughput of all-to-all with 4 replicas, 44x with 19",
        IntStream.of(4, 10)
            .mapToObj(
                n -> new Step(n + " replicas", BenchScenario.of(n, 10_000).over(Network.Wan.SMALL)))
            .toList(),
        paperProtocols());
  }

  private static Experiment overload(int replicas) {
    BenchScenario scenario = BenchScenario.of(replicas, SMALL);
    return new Experiment(
        Topic.OVERLOAD,
        "offered load, " + replicas + " replicas per cluster, 100 B",
        "",
        Stream.of(Load.values()).map(load -> new Step(load.title(), scenario, load)).toList(),
        List.of(Protocol.VALIDATOR, Protocol.PLAIN));
  }

  private static Experiment byStake() {
    return new Experiment(
        Topic.STAKE,
        "one replica has more stake than the others",
        "Fig. 8i: constant throughput until that replica saturates",
        IntStream.of(1, 2, 4, 8, 16, 32, 64)
            .mapToObj(times ->
                new Step(
                    times + "x stake", BenchScenario.of(List.of((long) times, 1L, 1L, 1L), SMALL)))
            .toList(),
        List.of(Protocol.PLAIN));
  }

  private static Experiment withByzantine() {
    List<Step> steps = new ArrayList<>(List.of(new Step("all honest", BenchScenario.of(4, SMALL))));
    for (FalseAck falseAck : FalseAck.values()) {
      String label = "acks " + falseAck.name().toLowerCase(Locale.ROOT).replace('_', ' ');
      for (int bits : new int[] {1, 16, 256}) {
        steps.add(
            new Step(
                label + ", phi-lists of " + bits,
                BenchScenario.of(4, SMALL).withThirdByzantine(falseAck, bits)));
      }
    }
    return new Experiment(
        Topic.FALSE_ACKS,
        "a third sends false acknowledgements",
        "Fig. 9: false acknowledgements cost much less throughput than crashes",
        steps,
        List.of(Protocol.SIGNATURES));
  }

  private static Experiment withCrashed() {
    return new Experiment(
        Topic.CRASHED,
        "a third has crashed",
        "Fig. 9i, at 1 MB: 23 to 31 % lower throughput, still 2x to 8.9x that of the baselines other than one-shot",
        List.of(
            new Step("all live, 100 B", BenchScenario.of(4, SMALL)),
            new Step("1 of 4 crashed, 100 B", BenchScenario.of(4, SMALL).withThirdCrashed()),
            new Step("all live, 1 MB", BenchScenario.of(4, LARGE)),
            new Step("1 of 4 crashed, 1 MB", BenchScenario.of(4, LARGE).withThirdCrashed())),
        withoutKafka(paperProtocols()));
  }
}
