package dev.mallard.testnet.game;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Records the moves and steps of one seed, and counts them over all seeds. */
final class Trace {
  private final GameNetwork network;
  private final Map<String, Integer> counts;
  private final Instant start;
  private final List<String> lines = new ArrayList<>();

  Trace(GameNetwork network, Map<String, Integer> counts) throws IOException {
    this.network = network;
    this.counts = counts;
    this.start = network.now();
  }

  /** Records an event, and counts it under its kind. */
  void add(String kind, Object detail) throws IOException {
    counts.merge(kind, 1, Integer::sum);
    lines.add(String.format(Locale.ROOT, "day %7.3f  %s %s", days(), kind, detail).strip());
  }

  /** Returns the days of chain time since the seed began. */
  double days() throws IOException {
    return Duration.between(start, network.now()).toSeconds() / 86_400.0;
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
