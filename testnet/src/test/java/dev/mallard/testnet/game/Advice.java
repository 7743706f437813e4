package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.Result;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What {@code mallard recover status} tells the defenders.
 *
 * @param isHealthy whether the command has exited with 0
 */
record Advice(boolean isHealthy, List<Step> steps) {
  record Step(
      String action,
      long chain,
      String actor,
      boolean isDue,
      Optional<Instant> notBefore,
      Optional<Instant> deadline,
      List<String> commands,
      String text) {
    static Step of(JsonNode step) {
      return new Step(
          step.get("action").asString().toUpperCase(Locale.ROOT),
          step.get("chain").asLong(),
          step.get("actor").asString().toUpperCase(Locale.ROOT),
          step.get("due").asBoolean(),
          step.path("notBefore").stringValueOpt().map(Instant::parse),
          step.path("deadline").stringValueOpt().map(Instant::parse),
          step.get("commands").valueStream().map(JsonNode::asString).toList(),
          step.get("text").asString());
    }
  }

  /** Reads the advice for the stream from the source. */
  static Advice read(Commands commands, Path evidence) {
    String options = " --from " + commands.network().source.id + " --evidence " + evidence;
    Result result = commands.execute("recover status --json" + options);
    JsonNode report = JsonMapper.shared().readTree(result.out());
    assertTrue(report.has("streams"), () -> "`recover status` failed: " + result);
    assertEquals(1, report.get("streams").size(), () -> "the stream is missing in " + result);
    List<Step> steps =
        report
            .get("streams")
            .valueStream()
            .flatMap(stream -> stream.get("steps").valueStream())
            .map(Step::of)
            .toList();
    assertEquals(steps.isEmpty() ? 0 : 1, result.code(), result::toString);
    return new Advice(result.code() == 0, steps);
  }

  /** Checks that the text for both streams gives the same advice. */
  void checkText(Commands commands, Path evidence) {
    Result text = commands.execute("recover status --evidence " + evidence);
    assertEquals(isHealthy ? 0 : 1, text.code(), text::toString);
    assertTrue(isHealthy || text.out().contains("Next: " + steps.getFirst().text()), text::out);
  }

  List<Step> due() {
    return steps.stream().filter(Step::isDue).toList();
  }

  Optional<Instant> firstDeadline() {
    return steps.stream().flatMap(step -> step.deadline().stream()).min(Instant::compareTo);
  }

  /** Returns the first time at which a later step becomes due. */
  Optional<Instant> nextDue() {
    return steps.stream().flatMap(step -> step.notBefore().stream()).min(Instant::compareTo);
  }

  @Override
  public String toString() {
    return steps.stream()
        .map(step -> (step.isDue() ? "due: " : "later: ") + step.text())
        .collect(Collectors.joining("\n"));
  }
}
