package dev.mallard.testnet.orchestration;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.InstalledPrograms;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Runs the third-party programs of these tests. */
final class Tools {
  static final Path PACKAGE = Checkout.find("bridge-node/src/main/package").orElseThrow();
  static final String CHART = PACKAGE.resolve("helm/mallard").toString();

  private Tools() {}

  /**
   * Runs a program without the user's environment and home folder, which may name a real cluster or
   * engine.
   */
  static CommandResult run(
      Path home, List<String> variables, String program, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("env", "-i", "HOME=" + home));
    command.addAll(variables);
    command.add(InstalledPrograms.find(program).toString());
    command.addAll(arguments);
    return CommandResult.run(command);
  }

  static List<String> strings(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }

  static void assertRefused(CommandResult result, String reason) {
    assertFalse(result.isSuccess(), result::output);
    assertTrue(result.output().contains(reason), result::output);
  }
}
