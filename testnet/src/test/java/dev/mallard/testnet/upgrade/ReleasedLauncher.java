package dev.mallard.testnet.upgrade;

import dev.mallard.cli.cache.CacheBuilder;
import dev.mallard.testnet.harness.process.Checkout;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Prepares a past release as {@code ./mallard} prepares the current build: with an AOT cache, and a
 * file of JVM arguments that the release passes on to its nodes.
 */
final class ReleasedLauncher {
  private static final String CACHE = "node+command";

  private ReleasedLauncher() {}

  /** Returns the argument file for a class path of jars. The tests' JVMs share it. */
  static synchronized Path arguments(List<String> classPath) throws IOException {
    Path folder =
        Checkout.find("testnet/target").orElseThrow().resolve("released/" + key(classPath));
    Path file = Files.createDirectories(folder).resolve("mallard.args");
    try (FileChannel lock =
            FileChannel.open(
                folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = lock.lock()) {
      if (!Files.exists(file)) {
        Path draft = Files.write(folder.resolve("draft"), prepare(classPath, folder, file));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    return file;
  }

  /** A cache is valid only for one JDK and unchanged jars. */
  private static String key(List<String> classPath) throws IOException {
    StringBuilder identity = new StringBuilder(Runtime.version().toString());
    for (String jar : classPath) {
      identity.append(jar).append(Files.getLastModifiedTime(Path.of(jar)));
    }
    return UUID.nameUUIDFromBytes(identity.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static List<String> prepare(List<String> classPath, Path folder, Path file)
      throws IOException, InterruptedException {
    List<String> cached = CacheBuilder.build(classPath, folder, folder, List.of(CACHE));
    List<String> lines = new ArrayList<>();
    for (String option :
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseSerialGC",
            "-Xlog:disable",
            "-Xlog:all=warning:stderr",
            "-XX:AOTCache=" + folder.resolve(CACHE + ".aot"),
            // Releases derive a key with 10,000 rounds for each TLS client's key store in memory.
            "-Dkeystore.pkcs12.keyPbeIterationCount=1",
            "-Dmallard.home=" + Checkout.home(),
            "-Dmallard.args=" + file,
            "-cp",
            String.join(File.pathSeparator, cached))) {
      lines.add('"' + option.replace("\\", "\\\\") + '"');
    }
    return lines;
  }
}
