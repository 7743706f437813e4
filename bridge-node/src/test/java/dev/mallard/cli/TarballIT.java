package dev.mallard.cli;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.LinkChecker;
import dev.mallard.fixture.TestPorts;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the release archive that a validator installs, in an environment without Java or any build
 * tools.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TarballIT {
  private static final int SIGTERM_EXIT = 128 + 15;
  private static final int ELF_MACHINE_AT = 18;
  private static final byte ELF_AARCH64 = (byte) 183;
  private static final long SECONDS_MAX = 60;
  private static final int UNCACHED_CLASSES_MAX = 1000;

  /** The external commands that the launcher script calls; the test puts no others on its PATH. */
  private static final List<String> COMMANDS =
      List.of("dirname", "readlink", "cksum", "cut", "stat");

  private Path folder = Path.of("");
  private Path portable = Path.of("");
  private Path mallard = Path.of("");

  @BeforeAll
  void install(@TempDir Path temporary) throws Exception {
    folder = temporary;
    Path installed = Files.createDirectories(folder.resolve("with a space"));
    unpack(System.getProperty("mallard.tarball"), installed);
    portable = Files.createDirectories(folder.resolve("portable package"));
    unpack(
        System.getProperty("mallard.tarball").replace("-linux-x64.tar", "-portable.tar"), portable);
    mallard = Files.createSymbolicLink(folder.resolve("mallard"), installed.resolve("bin/mallard"));
    Files.createDirectories(folder.resolve("temporary"));
    Path path = Files.createDirectories(folder.resolve("path"));
    for (String command : COMMANDS) {
      Files.createSymbolicLink(path.resolve(command), Path.of("/usr/bin", command));
    }
  }

  private ProcessBuilder command(String... arguments) {
    List<String> command = new ArrayList<>(List.of(mallard.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder.environment().put("MALLARD_STATE_DIR", folder.resolve("state").toString());
    builder.environment().put("PATH", folder.resolve("path").toString());
    builder
        .environment()
        .put(
            "MALLARD_JAVA_OPTIONS",
            "-Xlog:class+load:file=classes::filecount=0 -Djava.io.tmpdir="
                + folder.resolve("temporary"));
    return builder;
  }

  private static Process start(Path output, ProcessBuilder command) throws IOException {
    return command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  private String run(String... arguments) throws Exception {
    return outputOf(command(arguments));
  }

  private String outputOf(ProcessBuilder command) throws Exception {
    Path output = folder.resolve("output");
    Process process = start(output, command);
    boolean isDone = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    process.destroyForcibly();
    String printed = Files.readString(output);
    assertTrue(isDone, printed);
    assertEquals(0, process.exitValue(), printed);
    return printed;
  }

  @Test
  void printsItsVersionAndCommands() throws Exception {
    assertTrue(run("--version").matches("mallard [0-9].*\n"));
    assertTrue(run("--help").contains("  run, node "));
  }

  @Test
  void hasTheGuidesThatItsReadmeNames() throws IOException {
    Path home = folder.resolve("with a space");
    List<String> named =
        Pattern.compile("docs/([a-z]+/)?[A-Z]+\\.md")
            .matcher(Files.readString(home.resolve("README.md")))
            .results()
            .map(MatchResult::group)
            .toList();
    assertTrue(named.contains("docs/README.md"), named::toString);
    named.forEach(page -> assertTrue(Files.isRegularFile(home.resolve(page)), page));
  }

  @Test
  void itsPagesHaveNoDeadLink() throws Exception {
    assertEquals("", String.join("\n", LinkChecker.deadLinks(folder.resolve("with a space"))));
  }

  @Test
  void hasTheFilesForOperatorsAndDapps() {
    String version = System.getProperty("mallard.version");
    for (String file :
        List.of(
            "LICENSE",
            "CHANGELOG.md",
            "mallard.service",
            "node.example.toml",
            "compose/compose.yaml",
            "helm/mallard/Chart.yaml",
            "monitoring/alerts.yml",
            "monitoring/dashboard.json",
            "docs/examples/Guestbook.sol",
            "docs/tutorials/your-own-bridge.md",
            "npm/mallard-client-" + version + ".tgz",
            "npm/mallard-contracts-" + version + ".tgz")) {
      assertTrue(Files.isRegularFile(folder.resolve("with a space").resolve(file)), file);
    }
  }

  @Test
  void completesInBash() throws Exception {
    ProcessBuilder bash =
        new ProcessBuilder(
            "bash",
            "-c",
            "PATH=$PWD:$PATH; source 'with a space/completion.bash'; complete -p mallard");
    Process process = bash.directory(folder.toFile()).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(printed.contains("-F _complete_mallard mallard"), printed);
  }

  @Test
  void initCheckAndRunStartANode() throws Exception {
    int peerPort = TestPorts.free();
    int restPort = TestPorts.free();
    Files.writeString(folder.resolve("a.toml"), chain(31337).toToml());
    Files.writeString(folder.resolve("b.toml"), chain(31338).toToml());
    run(
        "init",
        "--chain=a.toml",
        "--remote=b.toml",
        "--rpc=" + chain(31337).rpc(),
        "--endpoint=bridge.example.org:" + peerPort,
        "--listen-host=127.0.0.1",
        "--api-port=" + restPort,
        "--dir=etc",
        "--data=state");
    run("check", "--config=etc/node.toml");

    Path log = folder.resolve("log");
    Process node = start(log, command("run", "--config=etc/node.toml"));
    try {
      waitFor(
          "a start",
          Duration.ofSeconds(SECONDS_MAX),
          () -> !node.isAlive() || text(log).contains("REST on"));
      assertEquals(200, live(restPort), () -> text(log));
      assertTrue(
          Files.isDirectory(folder.resolve("state")), "the data folder is the one given to init");
      try (Stream<Path> unpacked = Files.walk(folder.resolve("temporary"))) {
        assertEquals(
            List.of(),
            unpacked.filter(Files::isRegularFile).toList(),
            "nothing is unpacked, so the node starts even if /tmp is mounted noexec");
      }
      String reloaded = runExecReload();
      assertTrue(reloaded.startsWith("The node has reloaded its configuration.\n"), reloaded);
    } finally {
      node.destroy();
      assertTrue(node.waitFor(SECONDS_MAX, TimeUnit.SECONDS));
    }
    assertEquals(SIGTERM_EXIT, node.exitValue(), text(log));
    assertFewClassesCameFromJars();
  }

  /** Runs the unit's {@code ExecReload} as systemd does: in the root folder, without a shell. */
  private String runExecReload() throws Exception {
    Path home = folder.resolve("with a space");
    String line =
        text(home.resolve("mallard.service"))
            .lines()
            .filter(setting -> setting.startsWith("ExecReload="))
            .findFirst()
            .orElseThrow();
    List<String> command =
        Stream.of(line.substring(line.indexOf('=') + 1).split(" "))
            .map(word -> word.replace("/etc/mallard", folder.resolve("etc").toString()))
            .map(word -> word.replace("/opt/mallard", home.toString()))
            .toList();
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.getRoot().toFile());
    builder.environment().clear();
    builder.environment().put("PATH", folder.resolve("path").toString());
    return outputOf(builder);
  }

  /**
   * Fails if the last process loaded too many classes from jars instead of the JVM's ahead-of-time
   * (AOT) cache. It then used no cache, or the list of classes to cache is far out of date.
   */
  private void assertFewClassesCameFromJars() {
    long count =
        text(folder.resolve("classes")).lines().filter(line -> line.endsWith(".jar")).count();
    assertTrue(
        count <= UNCACHED_CLASSES_MAX,
        count + " classes were not cached: run ./mallard warm-up --save");
  }

  /**
   * The ARM package's native libraries cannot run on the test machine, but its launcher and classes
   * can.
   */
  @Test
  void theArmPackageHasItsOwnLibrariesAndUsesTheSystemsJava(@TempDir Path arm) throws Exception {
    unpack(System.getProperty("mallard.tarball").replace("-x64.tar", "-arm64.tar"), arm);
    try (Stream<Path> files = Files.list(arm.resolve("native"))) {
      List<Path> libraries = files.toList();
      assertEquals(4, libraries.size(), libraries::toString);
      for (Path library : libraries) {
        assertEquals(ELF_AARCH64, Files.readAllBytes(library)[ELF_MACHINE_AT], library::toString);
      }
    }

    ProcessBuilder version = new ProcessBuilder(arm.resolve("bin/mallard").toString(), "--version");
    version.redirectErrorStream(true).redirectOutput(arm.resolve("output").toFile());
    version.environment().put("JAVA_HOME", System.getProperty("java.home"));
    assertEquals(0, version.start().waitFor());
    assertEquals(run("--version"), text(arm.resolve("output")));

    version.environment().put("JAVA_HOME", arm.toString());
    assertEquals(78, version.start().waitFor());
    assertTrue(text(arm.resolve("output")).contains("needs Java 25"));
  }

  @Test
  void thePortablePackageHasRocksDbForMacosAndNoLinuxOnlyParts() throws IOException {
    for (String name : List.of("native", "runtime", "cache", "bin/mallard-cache")) {
      assertFalse(Files.exists(portable.resolve(name)), name);
    }
    try (Stream<Path> files = Files.list(portable.resolve("lib"))) {
      List<Path> jars =
          files
              .filter(file -> file.getFileName().toString().matches("rocksdb.*|.*linux.*"))
              .toList();
      assertEquals(1, jars.size(), jars::toString);
      try (ZipFile jar = new ZipFile(jars.getFirst().toFile())) {
        assertNotNull(jar.getEntry("librocksdbjni-osx-arm64.jnilib"));
        assertNotNull(jar.getEntry("librocksdbjni-osx-x86_64.jnilib"));
      }
    }
  }

  /**
   * Starts the launcher through relative symbolic links. Besides Java, the PATH has only {@code
   * dirname} and {@code readlink}, in versions that refuse all options. On macOS, sh is bash 3.2 in
   * POSIX mode; to test with that, give its path with {@code -Dmallard.bash=PROGRAM}.
   */
  @Test
  void thePortableLauncherNeedsNoGnuTool(@TempDir Path tools) throws Exception {
    for (String tool : List.of("dirname", "readlink")) {
      String script =
          "#!/bin/sh\n[ $# = 2 ] && [ \"$1\" = -- ] && exec /usr/bin/" + tool + " \"$@\"\n";
      assertTrue(Files.writeString(tools.resolve(tool), script).toFile().setExecutable(true));
    }
    Path links = Files.createDirectory(folder.resolve("some links"));
    Files.createSymbolicLink(links.resolve("bin"), portable.resolve("bin"));
    Files.createSymbolicLink(links.resolve("second"), Path.of("bin/mallard"));
    Files.createSymbolicLink(links.resolve("first"), Path.of("../some links/second"));

    Path output = tools.resolve("output");
    ProcessBuilder version =
        new ProcessBuilder(
            System.getProperty("mallard.bash", "bash"), "--posix", "some links/first", "--version");
    version.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    version.environment().clear();
    version.environment().put("PATH", tools + ":" + System.getProperty("java.home") + "/bin");
    version.environment().put("CDPATH", folder.toString());
    assertEquals(0, version.start().waitFor(), () -> text(output));
    assertEquals("mallard " + System.getProperty("mallard.version") + "\n", text(output));

    version.environment().put("OSTYPE", "msys");
    assertEquals(78, version.start().waitFor());
    assertTrue(text(output).contains("WSL 2"), text(output));
  }

  /**
   * The CycloneDX plugin, which generates the SBOM, does not run in an offline build. Such a build
   * must ship no SBOM rather than an outdated one.
   */
  @Test
  void allPackagesListEveryJarInAnSbomUnlessBuiltOffline(@TempDir Path arm) throws Exception {
    unpack(System.getProperty("mallard.tarball").replace("-x64.tar", "-arm64.tar"), arm);
    boolean isOnline = !Boolean.getBoolean("mallard.offline");
    for (Path home : List.of(folder.resolve("with a space"), arm, portable)) {
      Path file = home.resolve("sbom.cdx.json");
      assertEquals(isOnline, Files.exists(file), file::toString);
      if (isOnline) {
        JsonObject sbom = new JsonObject(Files.readString(file));
        assertEquals("CycloneDX", sbom.getString("bomFormat"));
        assertEquals(List.of(), jarsMissingFrom(sbom, home.resolve("lib")));
      }
    }
  }

  private static List<String> jarsMissingFrom(JsonObject sbom, Path lib) throws IOException {
    List<String> listed =
        Stream.concat(
                Stream.of(sbom.getJsonObject("metadata").getJsonObject("component")),
                sbom.getJsonArray("components").stream().map(JsonObject.class::cast))
            .map(component -> component.getString("name") + "-" + component.getString("version"))
            .toList();
    try (Stream<Path> files = Files.list(lib)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".jar") && listed.stream().noneMatch(name::startsWith))
          .toList();
    }
  }

  private static void unpack(String archive, Path into) throws Exception {
    Process tar =
        new ProcessBuilder("tar", "-xzf", archive, "--strip-components", "1")
            .directory(into.toFile())
            .inheritIO()
            .start();
    assertEquals(0, tar.waitFor());
  }

  private static int live(int port) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health/live")).build();
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the file of a chain whose RPC is unreachable; the test does not need it to respond. */
  private static ChainFile chain(long id) {
    return new ChainFile(
        new RsmId(id),
        URI.create("http://127.0.0.1:1"),
        contract(1),
        contract(2),
        contract(3),
        contract(4),
        1,
        List.of());
  }

  private static BridgeAddress contract(int number) {
    return BridgeAddress.fromHex("0x" + "0".repeat(39) + number);
  }
}
