package dev.mallard.cli.governance;

import dev.mallard.operations.flow.recover.RouteAttention;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects the streams' findings and next steps, for {@code mallard recover status}. */
final class RecoveryOverview {
  private final List<StreamStatus> streams = new ArrayList<>();
  private final List<RouteAttention> tokenRoutes = new ArrayList<>();

  /**
   * Adds a stream's status, and reads the token routes that need action because of that stream.
   *
   * @param text receives the lines about the stream; without it, the requests that only the text
   *     needs are not made
   */
  void add(StreamStatus stream, Optional<Consumer<String>> text) {
    streams.add(stream);
    text.ifPresent(out -> stream.lines().forEach(out));
    for (RouteAttention route : stream.tokenRoutes()) {
      tokenRoutes.add(route);
      text.ifPresent(out -> out.accept("  " + route.text()));
    }
  }

  boolean isEmpty() {
    return streams.isEmpty();
  }

  /**
   * Returns the report, which fails while a stream has steps left or a token route is unsafe.
   *
   * @param skipped the non-EVM chains, which were left out
   */
  Report report(List<RsmId> skipped) {
    boolean isRecovered = streams.stream().allMatch(StreamStatus::isHealthy);
    boolean isOk = isRecovered && tokenRoutes.stream().allMatch(RouteAttention::isSafe);
    return Report.of(
        isRecovered
            ? List.of()
            : List.of("`mallard recover run --key FILE` takes the steps that a key may take."),
        new StreamStatus.Document(
            isOk, streams.stream().map(StreamStatus::report).toList(), skipped, tokenRoutes),
        isOk);
  }
}
