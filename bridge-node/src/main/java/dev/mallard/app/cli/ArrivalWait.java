package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TimedWait;
import dev.mallard.setup.BridgeRecords;
import dev.mallard.setup.BridgeRecords.Arrival;
import dev.mallard.setup.ChainFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Waits for transfers to be executed, within one timeout, and prints what became of them. */
final class ArrivalWait {
  private final int timeoutSeconds;
  private final PrintWriter out;
  private final TimedWait waiting;

  ArrivalWait(int timeoutSeconds, PrintWriter out) {
    this.timeoutSeconds = timeoutSeconds;
    this.out = out;
    this.waiting =
        new TimedWait(
            Duration.ofSeconds(timeoutSeconds), WorkOptions.progress(out), InstantSource.system());
  }

  /**
   * The arrival; empty if the transfer failed or is late. A chain that does not answer delays the
   * result; the transfer goes on without it.
   *
   * @param chains source and destination
   */
  Optional<Arrival> executed(List<ChainFile> chains, MessageId id) {
    String inFlight = "waiting for chain " + chains.getLast().id() + " to execute it";
    String status = inFlight;
    boolean isTold = false;
    while (waiting.pause(status)) {
      try (BridgeRecords records = BridgeRecords.open(chains.getFirst(), chains.getLast())) {
        Optional<Arrival> arrival = records.arrival(id);
        while (arrival.isEmpty() && waiting.pause(inFlight)) {
          arrival = records.arrival(id);
        }
        if (arrival.isPresent()) {
          return end(arrival.get());
        }
      } catch (IOException away) {
        if (!isTold) {
          isTold = true;
          out.println("  " + away.getMessage());
          out.println(
              "  It is sent and not lost: don't send it again. Waiting until the chain answers …");
          out.flush();
        }
        status = String.valueOf(away.getMessage());
      }
    }
    out.println("not there after " + timeoutSeconds + " s; it is not lost");
    out.println("Where it is:  mallard message " + id);
    out.flush();
    return Optional.empty();
  }

  private Optional<Arrival> end(Arrival arrival) {
    boolean isExecuted = arrival.outcome() == Outcome.EXECUTED;
    out.println("  " + arrival.outcome().name().toLowerCase(Locale.ROOT));
    if (!isExecuted) {
      out.println(
          "  it comes back by itself"
              + (arrival.reason().isEmpty() ? "" : ": " + arrival.reason()));
    }
    out.flush();
    return isExecuted ? Optional.of(arrival) : Optional.empty();
  }
}
