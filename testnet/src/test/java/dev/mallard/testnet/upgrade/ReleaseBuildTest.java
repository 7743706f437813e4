package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests .mvn/build-release.sh in a small repository, whose mvnw only writes six files. */
@Tag("system")
final class ReleaseBuildTest {
  private static final String SCRIPT = ".mvn/build-release.sh";
  private static final String MAVEN =
      """
      #!/bin/sh
      set -e
      echo build >> "$XDG_CACHE_HOME/builds"
      for module in contracts-abi stake-registry chain-connectors bridge-node bridge-node/picsou testnet; do
        mkdir "$module" "$module/target"
        echo released > "$module/target/${module##*/}-1.jar"
        [ -z "$INTERRUPT" ] || { echo 'the last line'; kill -9 $$; }
      done
      """;

  @TempDir private Path temp;
  private Path repository;
  private String commit;

  @BeforeEach
  void commitAReleaseAndALaterChange() throws IOException {
    repository = temp.resolve("full clone");
    Files.createDirectories(repository.resolve(".mvn"));
    Files.copy(
        Checkout.find(SCRIPT).orElseThrow(),
        repository.resolve(SCRIPT),
        StandardCopyOption.COPY_ATTRIBUTES);
    assertTrue(Files.writeString(repository.resolve("mvnw"), MAVEN).toFile().setExecutable(true));
    git("init");
    git("add", ".");
    git("commit", "-m", "release");
    commit = git("rev-parse", "HEAD");
    Files.writeString(repository.resolve("mvnw"), MAVEN.replace("released", "later"));
    git("commit", "-am", "later");
  }

  @Test
  void parallelCallersShareOneBuild() throws Exception {
    Callable<CommandResult> caller = () -> build(repository);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (var result : threads.invokeAll(List.of(caller, caller, caller))) {
        assertBuilt(result.get());
      }
    }
    assertEquals(List.of("build"), Files.readAllLines(temp.resolve("builds")));
  }

  @Test
  void anInterruptedBuildIsReportedAndStartsAgain() throws IOException {
    assertFails(
        run("INTERRUPT=yes", repository.resolve(SCRIPT).toString(), commit), "the last line");
    assertBuilt(build(repository));
  }

  @Test
  void aShallowCloneIsExplainedUnlessTheBuildIsCached() throws IOException {
    Path shallow = temp.resolve("shallow");
    git("clone", "--depth=1", repository.toUri().toString(), shallow.toString());
    assertFails(build(shallow), "git fetch --unshallow");
    assertBuilt(build(repository));
    assertBuilt(build(shallow));
  }

  @Test
  void missingHistoryIsExplained() throws IOException {
    Files.move(repository.resolve(".git"), temp.resolve("history"));
    assertFails(build(repository), "git cannot read the history");
    git("init");
    assertFails(build(repository), "this repository lacks");
  }

  private CommandResult build(Path checkout) {
    return run(checkout.resolve(SCRIPT).toString(), commit);
  }

  private String git(String... arguments) throws IOException {
    Stream<String> git =
        Stream.of(
            "git",
            "-C",
            repository.toString(),
            "-c",
            "user.name=Test",
            "-c",
            "user.email=test@example.org");
    return run(Stream.concat(git, Stream.of(arguments)).toArray(String[]::new)).orThrow();
  }

  /** Runs a command without the user's cache and git settings. */
  private CommandResult run(String... command) {
    Stream<String> environment =
        Stream.of(
            "env",
            "-i",
            "PATH=" + System.getenv("PATH"),
            "XDG_CACHE_HOME=" + temp,
            "GIT_CEILING_DIRECTORIES=" + temp);
    return CommandResult.run(Stream.concat(environment, Stream.of(command)).toList());
  }

  private static void assertBuilt(CommandResult result) throws IOException {
    Path jars = Path.of(result.orThrow().lines().toList().getLast());
    assertEquals(List.of("released"), Files.readAllLines(jars.resolve("testnet-1.jar")));
  }

  private static void assertFails(CommandResult result, String explanation) {
    assertFalse(result.isSuccess(), result::output);
    assertTrue(result.output().contains(explanation), result::output);
  }
}
