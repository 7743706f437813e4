package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.BenchScenario;
import java.util.List;
import java.util.stream.Stream;

/**
 * One protocol under one set of conditions. Experiments that contain equal cells share their
 * measurements.
 *
 * @param load the offered load as a multiple of the capacity, or 0 for an unlimited source
 */
record Cell(Kind kind, Protocol protocol, BenchScenario scenario, double load) {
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
                new Cell(Kind.CRASH, protocol, BenchScenario.of(4, Experiment.SMALL), 0),
                new Cell(
                    Kind.TURNOVER,
                    protocol,
                    BenchScenario.of(List.of(40L, 30L, 20L, 10L), Experiment.SMALL),
                    0)))
        .toList();
  }

  int replicas() {
    return scenario.stakes().size();
  }

  /** Returns the cell that measures this cell's capacity. */
  Cell unlimited() {
    return new Cell(kind, protocol, scenario, 0);
  }
}
