package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.FalseAck;
import dev.mallard.testnet.bench.contender.DirectContender;
import dev.mallard.testnet.bench.contender.KafkaContender;
import dev.mallard.testnet.bench.contender.MallardContender;
import dev.mallard.testnet.bench.network.Network;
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
record Experiment(String title, String paper, List<Step> steps, List<Contender> contenders) {
  /** One scenario of an experiment, with a title that names how it differs from the others. */
  record Step(String title, BenchScenario scenario) {}

  static final int SMALL = 100;
  private static final int LARGE = 1_000_000;
  private static final String NIC = "50mbit";

  /** Returns all protocols under test: each configuration of Mallard, and the baselines. */
  static List<Contender> all() {
    return Stream.concat(Stream.of(MallardContender.values()), baselines()).toList();
  }

  private static Stream<Contender> baselines() {
    return Stream.concat(Stream.of(DirectContender.values()), Stream.of(KafkaContender.KAFKA));
  }

  /**
   * Returns the protocols that the Picsou paper compares: unsigned, in-memory Mallard and the
   * baselines.
   */
  private static List<Contender> paperContenders() {
    return Stream.concat(Stream.of(MallardContender.PLAIN), baselines()).toList();
  }

  private static List<Contender> withoutHelpers(List<Contender> contenders) {
    return contenders.stream().filter(contender -> contender.helpers() == 0).toList();
  }

  /**
   * Returns a single experiment that measures all protocols except Kafka at each of the given
   * message sizes. It takes a few minutes.
   */
  static List<Experiment> quick(List<Integer> messageBytes, int replicas, Network network) {
    return List.of(
        bySize(
            replicas + " replicas per cluster, " + network.title(),
            messageBytes,
            BenchScenario.of(replicas, SMALL).over(network),
            withoutHelpers(all())));
  }

  /** Returns all experiments of the full benchmark. */
  static List<Experiment> full() {
    return List.of(
        bySize(
            "4 replicas per cluster, over loopback",
            List.of(SMALL, 1_000, 10_000, LARGE),
            BenchScenario.of(4, SMALL),
            all()),
        byReplicas("small messages, more replicas", SMALL, new Network.Loopback()),
        byReplicas("large messages, more replicas", LARGE, new Network.Loopback()),
        byReplicas("large messages, NICs limited to " + NIC, LARGE, new Network.Interfaces(NIC)),
        overWan(),
        byStake(),
        withCrashed(),
        withByzantine());
  }

  private static Experiment bySize(
      String title,
      List<Integer> messageBytes,
      BenchScenario scenario,
      List<Contender> contenders) {
    return new Experiment(
        title,
        scenario.equals(BenchScenario.of(4, SMALL))
            ? "Fig. 7: 2.5x the throughput of all-to-all at 100 B, 3.2x at 1 MB"
            : "",
        messageBytes.stream()
            .map(bytes -> new Step(size(bytes) + " messages", scenario.of(bytes)))
            .toList(),
        contenders);
  }

  private static String size(int bytes) {
    return bytes >= 1_000_000
        ? bytes / 1_000_000 + " MB"
        : bytes >= 1_000 ? bytes / 1_000 + " kB" : bytes + " B";
  }

  private static Experiment byReplicas(String title, int bytes, Network network) {
    return new Experiment(
        title,
        "Fig. 7: with 19 replicas, 6.6x the throughput of all-to-all, 4.4x leader-to-leader and"
            + " 4.9x one-to-(u + 1) at 100 B; 12x each of them at 1 MB",
        IntStream.of(4, 7, 10, 19)
            .mapToObj(n -> new Step(n + " replicas", BenchScenario.of(n, bytes).over(network)))
            .toList(),
        network.isSlow() ? paperContenders() : withoutHelpers(paperContenders()));
  }

  private static Experiment overWan() {
    return new Experiment(
        Network.Wan.SMALL.title() + ", messages of 10 kB",
        "Fig. 8ii: 12x the throughput of all-to-all with 4 replicas, 44x with 19",
        IntStream.of(4, 10)
            .mapToObj(
                n -> new Step(n + " replicas", BenchScenario.of(n, 10_000).over(Network.Wan.SMALL)))
            .toList(),
        paperContenders());
  }

  private static Experiment byStake() {
    return new Experiment(
        "one replica has more stake than the others",
        "Fig. 8i: constant throughput until that replica saturates",
        IntStream.of(1, 2, 4, 8, 16, 32, 64)
            .mapToObj(times ->
                new Step(
                    times + "x stake", BenchScenario.of(List.of((long) times, 1L, 1L, 1L), SMALL)))
            .toList(),
        List.of(MallardContender.PLAIN));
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
        "a third sends false acknowledgements",
        "Fig. 9ii: little throughput is lost if phi-lists are long enough",
        steps,
        List.of(MallardContender.SIGNED));
  }

  private static Experiment withCrashed() {
    return new Experiment(
        "a third has crashed",
        "Fig. 9i: 23 to 31 % lower throughput, still 2x to 9x that of the baselines",
        List.of(
            new Step("all live, 100 B", BenchScenario.of(4, SMALL)),
            new Step("1 of 4 crashed, 100 B", BenchScenario.of(4, SMALL).withThirdCrashed()),
            new Step("all live, 1 MB", BenchScenario.of(4, LARGE)),
            new Step("1 of 4 crashed, 1 MB", BenchScenario.of(4, LARGE).withThirdCrashed())),
        withoutHelpers(paperContenders()));
  }
}
