package dev.mallard.cli.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Builds the JVM's ahead-of-time caches, which speed up startup, for this JVM and its class path
 * from the recorded {@link ClassList}s. It runs no node and no command, so it needs no chain, key
 * or port.
 */
public final class CacheBuilder {
  private CacheBuilder() {}

  /**
   * Builds the caches for this JVM's class path. The arguments are a folder for rewritten copies of
   * jars, an output folder, and the names of class lists. It writes {@code NAME.aot} for each name,
   * and names joined by a plus sign share a cache. A JVM that uses a cache must have the rewritten
   * copies on its class path in place of the original jars.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    List<String> classPath =
        List.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1));
    var _ =
        build(classPath, Path.of(args[0]), Path.of(args[1]), List.of(args).subList(2, args.length));
  }

  /**
   * Builds the named ahead-of-time caches for the class path {@code original}. Returns the class
   * path that a JVM needs to use them, in which some jars are replaced by cacheable copies in the
   * folder {@code jars}.
   */
  public static List<String> build(
      List<String> original, Path jars, Path output, List<String> names)
      throws IOException, InterruptedException {
    List<String> classPath = new ArrayList<>();
    List<URL> urls = new ArrayList<>();
    for (String entry : original) {
      Path jar = CacheableJar.of(Path.of(entry), jars);
      classPath.add(jar.toString());
      urls.add(jar.toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      for (String name : names) {
        Path list = Files.write(output.resolve("classes.tmp"), recorded(name).forJvm(loader));
        dump(classPath, list, output.resolve(name + ".aot"));
        Files.delete(list);
      }
    }
    return classPath;
  }

  private static ClassList recorded(String names) throws IOException {
    ClassList list = new ClassList();
    for (String name : names.split("\\+", -1)) {
      try (InputStream file = CacheBuilder.class.getResourceAsStream(name + ".classes")) {
        byte[] text = Objects.requireNonNull(file, name).readAllBytes();
        list.add(new String(text, UTF_8).lines().toList());
      }
    }
    return list;
  }

  private static void dump(List<String> classPath, Path list, Path cache)
      throws IOException, InterruptedException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:dump",
                "-XX:+AOTClassLinking",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + cache,
                // By default the JVM that dumps a cache runs without its JIT compiler, which takes
                // longer.
                "-Xmixed",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                // A JVM refuses a cache that was made with other module options.
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                String.join(File.pathSeparator, classPath))
            .redirectErrorStream(true)
            .start();
    String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
    if (jvm.waitFor() != 0) {
      throw new IOException("the JVM could not write " + cache + ":\n" + output);
    }
  }
}
