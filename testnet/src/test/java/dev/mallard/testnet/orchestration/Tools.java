package dev.mallard.testnet.orchestration;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.localnet.process.Checkout;
import dev.mallard.testnet.localnet.process.CommandResult;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds and runs the third-party programs of these tests. */
final class Tools {
  static final Path PACKAGE = Checkout.find("bridge-node/src/main/package").orElseThrow();
  static final String CHART = PACKAGE.resolve("helm/mallard").toString();

  private Tools() {}

  static Path find(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, program).toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () -> new AssertionError(program + " is not on the PATH: see CONTRIBUTING.md"));
  }

  /**
   * Runs a program without the user's environment and home folder, which may name a real cluster or
   * engine.
   */
  static CommandResult run(
      Path home, List<String> variables, String program, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("env", "-i", "HOME=" + home));
    command.addAll(variables);
    command.add(find(program).toString());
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
