package dev.mallard.cli.cache;

import static dev.mallard.fixture.Waiter.waitFor;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Tests when the package's launcher uses an AOT cache, and that it works without one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CacheIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String CACHED = " source: shared objects file";

  private final List<Process> started = new ArrayList<>();
  private Path folder = Path.of("");
  private Path home = Path.of("");

  /** A Java agent that does nothing. */
  public static final class Agent {
    private Agent() {}

    public static void premain(String options) {}
  }

  @BeforeAll
  void install(@TempDir Path temporary) throws Exception {
    folder = temporary;
    home = unpack("x64");
  }

  @AfterEach
  void stop() {
    started.forEach(CacheIT::kill);
    started.clear();
  }

  @Test
  void aMovedInstallationWithAPluginUsesTheShippedCache() throws Exception {
    home = Files.move(home, folder.resolve("moved, with a space"));
    writeAgent(home.resolve("plugins/plugin.jar"));
    assertTrue(usesCache(home, ""));
    String loaded = text("classes");
    assertTrue(loaded.contains(" picocli.CommandLine" + CACHED), "a class without stack maps");
    assertTrue(loaded.contains(".digests.SHA256Digest" + CACHED), "a class of a signed jar");
    assertTrue(
        loaded.lines().anyMatch(line -> line.contains(".Mallard$$Lambda") && line.contains(CACHED)),
        "a lambda");
  }

  @Test
  void aReplacedJarOfTheSameSizeAndTimeRunsNoOldCode() throws Throwable {
    withCopyOf(
        only(home.resolve("lib"), "bridge-node-*.jar"),
        jar -> {
          FileTime time = Files.getLastModifiedTime(jar);
          String bytes = Files.readString(jar, ISO_8859_1);
          Files.writeString(jar, bytes.replace("/Mallard.class", "/Renamed.class"), ISO_8859_1);
          Files.setLastModifiedTime(jar, time);
          assertEquals(1, exitCode(startVersion(home, "")));
          assertTrue(text("output").contains("ClassNotFoundException"), text("output"));
        });
  }

  @Test
  void aReleaseThatWasUnpackedOverAnotherIsRefused() throws Exception {
    Path jar = only(home.resolve("lib"), "bridge-node-*.jar");
    Path old = Files.copy(jar, jar.resolveSibling("bridge-node-0.3.0.jar"));
    try {
      assertEquals(78, exitCode(startVersion(home, "")));
      assertTrue(text("output").contains("several releases"), text("output"));
    } finally {
      Files.delete(old);
    }
  }

  @Test
  void aCorruptOrMissingFileTurnsTheCacheOff() throws Throwable {
    for (String name : List.of("command-*.aot", "picocli-*.jar")) {
      withCopyOf(
          only(home.resolve("cache"), name),
          file -> {
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
              open.seek(open.length() / 2);
              open.write("corrupt".getBytes(ISO_8859_1));
            }
            assertFalse(usesCache(home, ""), name);
            Files.delete(file);
            assertFalse(usesCache(home, ""), name);
          });
    }
  }

  @Test
  void aCacheThatOtherUsersCanWriteIsNotLoaded() throws Exception {
    Path cache = home.resolve("cache");
    for (Path file : List.of(cache, only(cache, "command-*.aot"), only(cache, "bcprov-*.jar"))) {
      Set<PosixFilePermission> before = Files.getPosixFilePermissions(file);
      String mode = file.equals(cache) ? "rwxr-xrwx" : "rw-rw-r--";
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      try {
        assertFalse(usesCache(home, ""), file::toString);
      } finally {
        Files.setPosixFilePermissions(file, before);
      }
    }
  }

  @Test
  void otherJvmOptionsWorkSilently() throws Exception {
    assertTrue(usesCache(home, "-XX:-UseSerialGC -XX:+UseG1GC -Xmx1g"));
    assertFalse(usesCache(home, "-XX:-UseSerialGC -XX:+UseZGC"));
    assertFalse(usesCache(home, "-Xshare:off"));
  }

  @Test
  void anotherJvmGetsItsOwnCacheDespiteKilledAndConcurrentBuilds() throws Exception {
    Path arm = unpack("arm64");
    Path cache = arm.resolve("cache");
    String builder = arm.resolve("bin/mallard-cache").toString();
    assertFalse(usesCache(arm, ""));
    assertEquals(0, exitCode(start("output", "", "cp", "-a", home + "/cache", cache.toString())));
    assertFalse(usesCache(arm, ""), "the cache of another JVM");

    Process killed = start("killed", "", builder);
    waitFor("a dump", TIMEOUT, () -> killed.descendants().anyMatch(CacheIT::isDump));
    kill(killed);
    assertFalse(usesCache(arm, ""));

    Process first = start("first", "", builder);
    Process second = start("second", "", builder);
    assertEquals(0, exitCode(first), text("first"));
    assertEquals(0, exitCode(second), text("second"));
    assertTrue(usesCache(arm, ""));
    assertEquals(2, list(cache, "*.aot").size());
    assertEquals(List.of(), list(cache, "*tmp*"));

    // The runtime of the x64 package has no module for Java agents.
    writeAgent(folder.resolve("agent.jar"));
    assertFalse(usesCache(arm, "-javaagent:agent.jar"));
  }

  /**
   * Runs {@code mallard --version}, asserts that it prints nothing but the version, and returns
   * whether the JVM loaded the main class from an ahead-of-time cache.
   */
  private boolean usesCache(Path installation, String options) throws Exception {
    assertEquals(0, exitCode(startVersion(installation, options)), text("output"));
    assertEquals("mallard " + System.getProperty("mallard.version") + "\n", text("output"));
    return text("classes").contains(" dev.mallard.cli.Mallard" + CACHED);
  }

  private Process startVersion(Path installation, String options) throws IOException {
    String logging = " -Xlog:class+load:file=classes::filecount=0";
    return start("output", options + logging, installation + "/bin/mallard", "status", "--version");
  }

  private Process start(String output, String options, String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("MALLARD_JAVA_OPTIONS", options);
    builder.redirectErrorStream(true).redirectOutput(folder.resolve(output).toFile());
    started.add(builder.start());
    return started.getLast();
  }

  private static int exitCode(Process process) throws InterruptedException {
    assertTrue(process.waitFor(TIMEOUT));
    return process.exitValue();
  }

  private static boolean isDump(ProcessHandle process) {
    return process.info().commandLine().orElse("").contains("-Xshare:dump");
  }

  private static void kill(Process process) {
    if (process.isAlive()) {
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private Path unpack(String platform) throws Exception {
    Path into = Files.createDirectory(folder.resolve(platform));
    String archive = System.getProperty("mallard.tarball").replace("x64.tar", platform + ".tar");
    Process tar =
        start("output", "", "tar", "-xzf", archive, "-C", platform, "--strip-components=1");
    assertEquals(0, exitCode(tar), text("output"));
    return into;
  }

  /** Lets a test change a file, and then restores it. */
  private void withCopyOf(Path file, ThrowingConsumer<Path> test) throws Throwable {
    Path original =
        Files.copy(file, folder.resolve("original"), StandardCopyOption.COPY_ATTRIBUTES);
    try {
      test.accept(file);
    } finally {
      Files.move(original, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static void writeAgent(Path file) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
    String name = Agent.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      jar.putNextEntry(new JarEntry(name));
      Files.copy(Path.of("target/test-classes", name), jar);
    }
  }

  private static Path only(Path parent, String glob) throws IOException {
    List<Path> files = list(parent, glob);
    assertEquals(1, files.size(), files::toString);
    return files.getFirst();
  }

  private static List<Path> list(Path parent, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> matches = Files.newDirectoryStream(parent, glob)) {
      matches.forEach(files::add);
    }
    return files;
  }

  private String text(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }
}
