package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.StreamEvidence.DeliveryTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The ways that a burst goes, and what the chains have of it so far. */
final class BurstProgress {
  private final TokenBridgeClient desk;
  private final List<Direction> directions = new ArrayList<>();

  /**
   * One way.
   *
   * @param sentBefore entries that there were already
   * @param lastBefore the last one that was executed already
   */
  private record Direction(
      StreamId stream, long sentBefore, long executedBefore, long lastBefore) {}

  /** From now on. */
  BurstProgress(TokenBridgeClient desk, List<Route> routes) throws IOException {
    this.desk = desk;
    for (Route route : routes) {
      StreamId stream = desk.stream(route);
      List<StreamEvidence.Execution> executed = desk.executions(stream);
      directions.add(
          new Direction(
              stream,
              desk.sent(stream).size(),
              executed.size(),
              executed.isEmpty() ? 0 : executed.getLast().index()));
    }
  }

  /** Transfers in blocks. */
  long sent() throws IOException {
    long sent = 0;
    for (Direction direction : directions) {
      sent += desk.sent(direction.stream()).size() - direction.sentBefore();
    }
    return sent;
  }

  /** Transfers that are executed. */
  long executed() throws IOException {
    long executed = 0;
    for (Direction direction : directions) {
      executed += desk.executions(direction.stream()).size() - direction.executedBefore();
    }
    return executed;
  }

  /** Whether so many are executed; no while a chain does not answer. */
  boolean hasExecuted(long transfers) {
    try {
      return executed() >= transfers;
    } catch (IOException away) {
      return false;
    }
  }

  /** What it took the chains. */
  Executions executions() throws IOException {
    List<List<DeliveryTransaction>> deliveries = new ArrayList<>();
    for (Direction direction : directions) {
      deliveries.add(
          desk.deliveries(direction.stream()).stream()
              .filter(delivery -> delivery.lastIndex() > direction.lastBefore())
              .toList());
    }
    return Executions.of(deliveries);
  }
}
