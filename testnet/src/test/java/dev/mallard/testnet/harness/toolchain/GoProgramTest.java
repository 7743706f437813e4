package dev.mallard.testnet.harness.toolchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.chain.BftChain;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.toolchain.GoProgram.GoTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests building and caching Go programs, with a one-line program in place of the chain. */
final class GoProgramTest {
  private static final String HELLO = "package main\n\nfunc main() { println(\"hello\") }\n";

  @TempDir private Path temp = Path.of("");
  private final List<String> progress = new ArrayList<>();

  private GoProgram program(String source) throws IOException {
    Path sources = Files.createDirectories(temp.resolve("sources"));
    Files.writeString(sources.resolve("go.mod"), "module hello\n\ngo 1.27\n");
    Files.writeString(sources.resolve("main.go"), source);
    return new GoProgram(BftChain.PROGRAM, sources, temp.resolve("cache"), CommandResult::run);
  }

  private Path buildIfNeeded(GoProgram program) throws IOException {
    return program.ensureBuilt(progress::add, process -> {});
  }

  @Test
  @Tag("system")
  void unchangedSourcesAreBuiltOnce() throws IOException {
    Path built = buildIfNeeded(program(HELLO));
    assertEquals("hello", CommandResult.run(List.of(built.toString())).output());
    assertEquals(1, progress.size(), progress::toString);
    assertEquals(built, buildIfNeeded(program(HELLO)));
    assertEquals(1, progress.size(), progress::toString);
    assertNotEquals(built, buildIfNeeded(program(HELLO.replace("hello", "world"))));
    buildIfNeeded(program(HELLO.replace("hello", "you")));
    assertTrue(Files.exists(built), "a running network may still use the old build");
    buildIfNeeded(program(HELLO.replace("hello", "all")));
    assertFalse(Files.exists(built), "old builds are removed");
  }

  @Test
  @Tag("system")
  void theProgramsOfOneModuleAreBuiltSideBySide() throws IOException {
    GoProgram root = program(HELLO);
    Path sources = temp.resolve("sources");
    Files.writeString(
        Files.createDirectory(sources.resolve("other")).resolve("main.go"),
        HELLO.replace("hello", "other"));
    GoProgram.Recipe recipe =
        new GoProgram.Recipe("chain", "other", "a second", "./other", "other");
    Path first = buildIfNeeded(root);
    Path second =
        buildIfNeeded(new GoProgram(recipe, sources, temp.resolve("cache"), CommandResult::run));
    assertEquals(first.resolveSibling("other"), second);
    assertEquals("hello", CommandResult.run(List.of(first.toString())).output());
    assertEquals("other", CommandResult.run(List.of(second.toString())).output());
    Files.writeString(sources.resolve("other/main.go"), HELLO);
    assertFalse(root.isBuilt(), "the hash covers all packages");
  }

  @Test
  @Tag("system")
  void compileErrorsAreReported() throws IOException {
    GoProgram broken = program(HELLO.replace("println", "printnl"));
    StartFailedException failed =
        assertThrows(StartFailedException.class, () -> buildIfNeeded(broken));
    assertTrue(String.valueOf(failed.getMessage()).contains("undefined: printnl"));
    assertFalse(broken.isBuilt());
  }

  @Test
  void allMissingToolsAreReportedTogetherBeforeTheBuild() throws IOException {
    program(HELLO);
    GoProgram withoutTools =
        new GoProgram(
            BftChain.PROGRAM,
            temp.resolve("sources"),
            temp.resolve("cache"),
            command -> new CommandResult(false, "absent"));
    StartFailedException refused =
        assertThrows(StartFailedException.class, () -> buildIfNeeded(withoutTools));
    String message = String.valueOf(refused.getMessage());
    assertTrue(message.contains("Go 1.27 or newer"), message);
    assertTrue(message.contains("C compiler gcc"), message);
    assertTrue(message.contains("--chains evm"), message);
    assertFalse(Files.exists(temp.resolve("cache")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"go1.27.0", "go1.27.10", "go1.28", "go1.28rc1", "go2.0"})
  void newerVersionsAreAccepted(String version) {
    assertEquals(List.of(), GoTools.missing(shell(version)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"go1.26.10", "go1.26", "go1.9.12", "gcc"})
  void olderVersionsAreReported(String version) {
    List<String> missing = GoTools.missing(shell(version));
    assertEquals(1, missing.size());
    assertTrue(missing.getFirst().contains("found: go version " + version), missing::toString);
  }

  private static java.util.function.Function<List<String>, CommandResult> shell(String version) {
    return command ->
        new CommandResult(
            true, command.contains("version") ? "go version " + version + " linux/amd64" : "");
  }

  @Test
  void theCacheIsInTheUsersCacheDirectory() {
    assertEquals(
        Path.of("/caches/mallard"), GoProgram.cacheFolder(Map.of("XDG_CACHE_HOME", "/caches")));
    assertTrue(GoProgram.cacheFolder(Map.of()).endsWith(".cache/mallard"));
  }
}
