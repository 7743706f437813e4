package dev.mallard.config;

import java.io.File;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.jar.JarFile;

/**
 * Loads plug-ins, such as chain connectors, with {@link ServiceLoader}. The launch scripts put
 * {@code plugins/*.jar} on the class path for this purpose.
 */
public final class Plugins {
  private Plugins() {}

  /**
   * Loads all providers of a type, and returns them by name.
   *
   * @param kind a plural noun that describes the names in error messages, such as "chain families"
   * @throws IOException if a plug-in is broken or two provide the same name; the message is one
   *     sentence
   */
  public static <T> SortedMap<String, T> load(
      Class<T> type, String kind, Function<T, Set<String>> names) throws IOException {
    SortedMap<String, T> found = new TreeMap<>();
    Optional<String> problem = unreadableJar();
    try {
      for (T provider : ServiceLoader.load(type)) {
        for (String name : names.apply(provider)) {
          T first = found.putIfAbsent(name, provider);
          if (first != null) {
            String both = first.getClass().getName() + " and " + provider.getClass().getName();
            problem = Optional.of(both + " both provide \"" + name + "\": remove one of the jars");
          }
        }
      }
    } catch (ServiceConfigurationError | LinkageError | RuntimeException broken) {
      problem = Optional.of("a plug-in cannot be loaded (" + broken + "): replace or remove it");
    }
    if (problem.isPresent()) {
      throw new IOException(problem.get() + "; " + installed(kind, found.keySet()));
    }
    return found;
  }

  /**
   * Returns text for the end of an error message, such as "the installed chain families are evm,
   * ledger".
   */
  public static String installed(String kind, Set<String> names) {
    return "the installed " + kind + " are " + String.join(", ", names);
  }

  /**
   * Returns an error message if a plug-in jar on the class path cannot be opened. The JVM would
   * silently skip such a jar.
   */
  private static Optional<String> unreadableJar() {
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      if (entry.matches("(.*/)?plugins/[^/]+\\.jar")) {
        try {
          new JarFile(entry).close();
        } catch (IOException unreadable) {
          return Optional.of(entry + " is not a readable jar: replace or remove it");
        }
      }
    }
    return Optional.empty();
  }
}
