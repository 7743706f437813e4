package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.web3j.crypto.Hash;

/**
 * A Go program that a local chain runs. It is built from the repository's sources on first use, and
 * cached in the user's cache folder under the hash of those sources.
 */
public final class GoProgram {

  private static final int HASH_BYTES_SHOWN = 8;
  private static final int KEPT_MAX = 3;

  /**
   * Describes how to build a Go program.
   *
   * @param folder the folder of its Go module, in {@code testnet/src/main}
   * @param title its name in messages, such as "the BFT chain"
   * @param buildTime the expected duration of its first build, such as "1 to 8 minutes"
   * @param main its main package
   * @param name the file name of its executable; the programs of one module share a cache folder
   * @param environment the variables that its build needs, each as {@code NAME=value}
   */
  public record Recipe(
      String folder,
      String title,
      String buildTime,
      String main,
      String name,
      List<String> environment) {
    public Recipe {
      environment = List.copyOf(environment);
    }

    /** Creates the recipe of a program whose build needs no environment variables. */
    public Recipe(String folder, String title, String buildTime, String main, String name) {
      this(folder, title, buildTime, main, name, List.of());
    }

    /**
     * Creates the recipe of a module's only program, whose executable is named after the module's
     * folder.
     */
    public Recipe(String folder, String title, String buildTime, String main) {
      this(folder, title, buildTime, main, "mallard-" + folder);
    }

    /** Creates the recipe of a module whose root package is the program. */
    public Recipe(String folder, String title, String buildTime) {
      this(folder, title, buildTime, ".");
    }

    public String sources() {
      return "testnet/src/main/" + folder;
    }

    Recipe withEnvironment(String... variables) {
      return new Recipe(folder, title, buildTime, main, name, List.of(variables));
    }

    /** Returns the command line that runs {@code go} in this program's build environment. */
    List<String> go(String... arguments) {
      return Stream.of(List.of("env", "GOWORK=off"), environment, List.of("go"), List.of(arguments))
          .flatMap(List::stream)
          .toList();
    }
  }

  private final Recipe recipe;
  private final Path sources;
  private final Path cache;
  private final Function<List<String>, CommandResult> shell;

  /**
   * Creates the program without building it.
   *
   * @param shell runs the short commands that check for the build tools
   */
  GoProgram(Recipe recipe, Path sources, Path cache, Function<List<String>, CommandResult> shell) {
    this.recipe = recipe;
    this.sources = sources;
    this.cache = cache;
    this.shell = shell;
  }

  /**
   * Returns the program for a recipe, with this repository's sources and the current user's cache.
   */
  public static GoProgram ofCheckout(Recipe recipe) throws IOException {
    String absent =
        "the sources of " + recipe.title() + ", " + recipe.sources() + ", were not found under ";
    Path sources =
        Checkout.find(recipe.sources())
            .orElseThrow(() ->
                new StartFailedException(
                    absent + Checkout.home() + "; run ./mallard from the repository"));
    return new GoProgram(recipe, sources, cacheFolder(System.getenv()), CommandResult::run);
  }

  static Path cacheFolder(Map<String, String> environment) {
    String caches = environment.getOrDefault("XDG_CACHE_HOME", "");
    Path home = Path.of(System.getProperty("user.home", ""));
    return (caches.isEmpty() ? home.resolve(".cache") : Path.of(caches)).resolve("mallard");
  }

  /** Returns whether the cache has an executable for the current sources. */
  boolean isBuilt() throws IOException {
    return Files.isExecutable(program());
  }

  /**
   * Returns the path of the executable, after building it if it is not cached, which takes minutes.
   */
  public Path ensureBuilt(Progress progress, OnStarted onStarted) throws IOException {
    Path program = program();
    if (isBuilt()) {
      return program;
    }
    List<String> missing = GoTools.missing(shell);
    if (!missing.isEmpty()) {
      throw new StartFailedException(
          recipe.title()
              + " is built from Go sources on first use, but these tools are missing:\n  - "
              + String.join("\n  - ", missing)
              + "\nAlternatively, use --chains evm, which needs no Go.");
    }
    Files.createDirectories(program.resolveSibling(""));
    BuildTask build = new BuildTask("building " + recipe.title(), progress, onStarted);
    build.exclusively(
        cache.resolve(recipe.folder() + ".lock"),
        () -> {
          if (!isBuilt()) {
            compile(program, build);
          }
        });
    return program;
  }

  private void compile(Path program, BuildTask build) throws IOException {
    Path draft = program.resolveSibling(recipe.name() + ".new");
    Path log = program.resolveSibling("build.log");
    Files.deleteIfExists(draft);
    Files.deleteIfExists(log);
    String duration = recipe.buildTime() + ", on first use only (log: " + log + ")";
    build.progress().onStep(build.description() + " from its Go sources: " + duration);
    List<String> command =
        recipe.go(
            "build",
            "-v",
            "-buildvcs=false",
            "-ldflags",
            "-s -w",
            "-o",
            draft.toString(),
            recipe.main());
    if (!build.run(Downloads.goModules(recipe.main()), sources, log, _ -> ", downloading")
        || !build.run(command, sources, log, written -> ", " + lines(written) + " packages")) {
      throw new StartFailedException(
          recipe.title()
              + " could not be built; "
              + log
              + " ends with:\n"
              + ChildProcess.tail(log));
    }
    Files.move(draft, program, StandardCopyOption.ATOMIC_MOVE);
    removeOld();
  }

  /**
   * Deletes all but the newest {@link #KEPT_MAX} cached builds of this program, because a build can
   * take 100 MB.
   */
  private void removeOld() throws IOException {
    List<Path> newestFirst;
    try (Stream<Path> all = Files.list(cache)) {
      newestFirst =
          all.map(folder -> folder.resolve(recipe.name()))
              .filter(Files::exists)
              .sorted(Comparator.comparingLong(program -> -program.toFile().lastModified()))
              .toList();
    }
    for (Path old : newestFirst.stream().skip(KEPT_MAX).toList()) {
      NetworkFolder.deleteTree(old.resolveSibling(""));
    }
  }

  private static long lines(Path log) throws IOException {
    try (Stream<String> lines = Files.lines(log, StandardCharsets.UTF_8)) {
      return lines.filter(line -> !line.startsWith("go: ")).count();
    }
  }

  private Path program() throws IOException {
    return cache.resolve(recipe.folder() + "-" + hash()).resolve(recipe.name());
  }

  /**
   * Returns a hash of the module's {@code go.mod}, {@code go.sum} and Go files, excluding tests.
   */
  private String hash() throws IOException {
    try (Stream<Path> all = Files.walk(sources)) {
      return hash(all.filter(GoProgram::isSource).sorted().toList());
    }
  }

  /** Returns a hash of the files' names and contents that is short enough for a folder name. */
  static String hash(List<Path> files) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path file : files) {
      byte[] content = Files.readAllBytes(file);
      String head = file.getFileName() + " " + content.length + "\n";
      all.writeBytes(head.getBytes(StandardCharsets.UTF_8));
      all.writeBytes(content);
    }
    return HexFormat.of().formatHex(Hash.sha256(all.toByteArray()), 0, HASH_BYTES_SHOWN);
  }

  private static boolean isSource(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.equals("go.mod")
        || name.equals("go.sum")
        || (name.endsWith(".go") && !name.endsWith("_test.go"));
  }

  /**
   * Checks that the tools for building Go programs with cgo are installed: a recent enough Go and a
   * C compiler.
   */
  static final class GoTools {
    private static final String GO_VERSION_MIN = "1.27";
    private static final Pattern VERSION = Pattern.compile("go(\\d+(?:\\.\\d+)+)");

    private GoTools() {}

    /**
     * Returns a description of each missing tool, with advice on how to install it.
     *
     * @param shell runs a command
     */
    static List<String> missing(Function<List<String>, CommandResult> shell) {
      List<String> missing = new ArrayList<>();
      CommandResult version = shell.apply(List.of("go", "version"));
      if (!version.isSuccess() || !isNewEnough(version.output())) {
        String found = version.isSuccess() ? " (found: " + version.output() + ")" : "";
        missing.add("Go " + GO_VERSION_MIN + " or newer on PATH: https://go.dev/dl" + found);
      }
      CommandResult chosen = shell.apply(List.of("go", "env", "CC"));
      String compiler = chosen.isSuccess() && !chosen.output().isEmpty() ? chosen.output() : "gcc";
      if (!shell.apply(List.of(compiler.split(" ", -1)[0], "--version")).isSuccess()) {
        missing.add("the C compiler " + compiler + ": your system's package gcc");
      }
      return missing;
    }

    private static boolean isNewEnough(String version) {
      Matcher found = VERSION.matcher(version);
      return found.find() && Arrays.compare(numbers(found.group(1)), numbers(GO_VERSION_MIN)) >= 0;
    }

    private static int[] numbers(String version) {
      return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    }
  }
}
