package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.BenchScenario;
import java.util.List;
import java.util.stream.Stream;

/**
 * One protocol under one set of conditions. Experiments that contain equal cells share their
 * measurements.
 */
record Cell(Kind kind, Protocol protocol, BenchScenario scenario, Load load) {
  /**
   * A single throughput figure, or a time series during a crash or during validator set changes.
   */
  enum Kind {
    THROUGHPUT,
    CRASH,
    TURNOVER
  }

  /** Returns the cells of all time series. */
  static List<Cell> series() {
    return Stream.of(Protocol.VALIDATOR, Protocol.PLAIN, Protocol.SIGNATURES, Protocol.DISK)
        .flatMap(protocol ->
            Stream.of(
                new Cell(
                    Kind.CRASH, protocol, BenchScenario.of(4, Experiment.SMALL), Load.UNLIMITED),
                new Cell(
                    Kind.TURNOVER,
                    protocol,
                    BenchScenario.of(List.of(40L, 30L, 20L, 10L), Experiment.SMALL),
                    Load.UNLIMITED)))
        .toList();
  }

  int replicas() {
    return scenario.stakes().size();
  }

  Cell at(Load other) {
    return new Cell(kind, protocol, scenario, other);
  }

  Cell unlimited() {
    return at(Load.UNLIMITED);
  }

  /**
   * Returns whether this cell equals {@code other}, or differs only by a later {@link Load}, whose
   * rate is derived from the result of {@code other}.
   */
  boolean needs(Cell other) {
    return at(other.load).equals(other) && load.compareTo(other.load) >= 0;
  }
}
