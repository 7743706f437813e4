package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the installed Picsou library from outside the checkout, as a third party would. */
final class PicsouLibraryIT {
  /** Matches the folders of a Maven repository that only the bridge node needs. */
  private static final Pattern NODE_ONLY =
      Pattern.compile(
          "/(org/web3j|info/picocli|io/vertx/vertx-web[^/]*"
              + "|dev/mallard/(contracts-abi|chain-connectors|bridge-node))/");

  @TempDir private Path folder = Path.of("");

  @Test
  void theRatisExampleBuildsAndPassesItsTest() throws Exception {
    Path example = installLibrary().packageExample("bridge-node/picsou/examples/ratis-kv");
    assertTrue(Files.exists(example.resolve("target/ratis-kv.jar")));
  }

  @Test
  void theTutorialRunsWithoutTheDependenciesOfTheNode() throws Exception {
    ExternalBuild build = installLibrary();
    String classPath = build.classPathOf("picsou");
    assertEquals(
        List.of(),
        Stream.of(classPath.split(File.pathSeparator)).filter(NODE_ONLY.asPredicate()).toList());

    Path program = ExternalBuild.ROOT.resolve("docs/examples/FirstDelivery.java");
    assertTrue(Files.readAllLines(program).size() <= 30, "the tutorial promises 30 lines");
    String tutorial =
        Files.readString(ExternalBuild.ROOT.resolve("docs/tutorials/first-delivery.md"));
    assertTrue(tutorial.contains(Files.readString(program)), "the tutorial lists another program");
    String output =
        build.java(
            classPath,
            program,
            Integer.toString(TestPorts.free()),
            Integer.toString(TestPorts.free()));
    assertTrue(output.contains("delivered entry 1: hello\nquacked: true\n"), output);
  }

  private ExternalBuild installLibrary() throws IOException, InterruptedException {
    ExternalBuild build = new ExternalBuild("library", folder);
    build.addBuilt("stake-registry", "bridge-node/picsou");
    return build;
  }
}
