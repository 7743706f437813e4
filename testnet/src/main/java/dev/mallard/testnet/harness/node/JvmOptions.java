package dev.mallard.testnet.harness.node;

import dev.mallard.cli.Mallard;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the options of a JVM differ from the shipped options, with which Mallard's release package
 * runs a node. Test networks and benchmarks print the differences, so that their figures are not
 * mistaken for an operator's.
 *
 * @param differences each added or changed option, and "no OPTION" for each missing one
 */
public record JvmOptions(List<String> differences) {
  /** Options that only name or verify files, choose an encoding or redirect warnings. */
  private static final Set<String> IGNORED =
      Set.of(
          "--enable-native-access",
          "--sun-misc-unsafe-memory-access",
          "-XX:AOTCache",
          "-XX:+VerifySharedSpaces",
          "-Xlog:disable",
          "-Xlog:all=warning:stderr",
          "-Dstdout.encoding",
          "-Dstderr.encoding",
          "-Djava.io.tmpdir",
          "-Djava.library.path",
          "-Dfr.acinq.secp256k1.lib.path",
          "-Dlogback.configurationFile",
          "-Dmallard.args",
          "-Dmallard.home");

  /**
   * Matches the options of the {@code java} command whose value is the next argument, except the
   * class path options.
   */
  private static final Pattern TWO_WORDS =
      Pattern.compile("-p|--(add-[a-z]+|module-path|patch-module|enable-native-access)");

  private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");

  /** Matches the options for memory sizes, which grow with the number of nodes in a JVM. */
  private static final Pattern MEMORY =
      Pattern.compile("(-Xm[snx]|-XX:MaxDirectMemorySize=)([0-9]+)m");

  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\")++");

  public JvmOptions {
    differences = List.copyOf(differences);
  }

  /** Returns the JVM options with which Mallard's release package runs a node. */
  public static List<String> shipped() {
    try (InputStream file = Mallard.class.getResourceAsStream("node.jvm")) {
      return words(new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException broken) {
      throw new UncheckedIOException("the jar with node.jvm cannot be read", broken);
    }
  }

  /**
   * Returns the release package's JVM options, with the memory sizes multiplied by the number of
   * nodes that share one JVM.
   */
  public static List<String> shipped(int nodes) {
    return shipped().stream().map(option -> scaled(option, nodes)).toList();
  }

  /**
   * Compares the options of the running JVM with those of the release package.
   *
   * @param nodes the number of nodes that share the JVM, each of which may add a node's memory
   */
  public static JvmOptions ofThisJvm(int nodes) {
    return compare(ManagementFactory.getRuntimeMXBean().getInputArguments(), nodes);
  }

  /**
   * Compares the release package's JVM options with those of the nodes that this process starts
   * with the given main class.
   */
  public static JvmOptions ofNode(String main) throws IOException {
    return ofCommand(JavaCommand.node(main, Path.of(""), Path.of("")));
  }

  /**
   * Compares the release package's JVM options with those that a child process gets from its
   * command, its argument files and the JVM's environment variables.
   *
   * @param command the {@code java} program and its arguments; the main class is optional
   */
  public static JvmOptions ofCommand(List<String> command) throws IOException {
    return ofCommand(command, System.getenv());
  }

  static JvmOptions ofCommand(List<String> command, Map<String, String> environment)
      throws IOException {
    List<String> options = new ArrayList<>();
    options.addAll(words(environment.getOrDefault("JAVA_TOOL_OPTIONS", "")));
    options.addAll(optionsIn(words(environment.getOrDefault("JDK_JAVA_OPTIONS", ""))));
    options.addAll(optionsIn(command.subList(1, command.size())));
    options.addAll(words(environment.getOrDefault("_JAVA_OPTIONS", "")));
    return compare(options, 1);
  }

  static JvmOptions compare(List<String> options, int nodes) {
    Map<String, String> expected = byName(shipped(nodes).stream());
    List<String> differences = new ArrayList<>();
    byName(options.stream())
        .forEach((name, option) -> {
          if (!option.equals(expected.remove(name))
              && !IGNORED.contains(name)
              && !IGNORED.contains(option)) {
            // Reports get published, so they omit values that can hold a password or a path.
            boolean isPrivate =
                (name.startsWith("-D") && !option.matches(".*=(true|false)"))
                    || option.contains("/");
            differences.add(isPrivate ? name : option);
          }
        });
    expected.values().forEach(missing -> differences.add("no " + missing));
    return new JvmOptions(differences);
  }

  public boolean isShipped() {
    return differences.isEmpty();
  }

  /** Returns "the shipped JVM options", or "not the shipped JVM options" with the differences. */
  public String describe() {
    return isShipped()
        ? "the shipped JVM options"
        : "not the shipped JVM options (" + String.join(", ", differences) + ")";
  }

  /**
   * Returns a line that tells the user how the options differ from the release package's, or empty
   * if they do not.
   *
   * @param subject what runs with these options, in the plural, such as "the nodes"
   */
  public Optional<String> notice(String subject) {
    return isShipped()
        ? Optional.empty()
        : Optional.of(
            subject
                + " do not use the shipped JVM options; the differences: "
                + String.join(", ", differences));
  }

  /** Returns the options before the main class, including those in argument files. */
  private static List<String> optionsIn(List<String> arguments) throws IOException {
    List<String> options = new ArrayList<>();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      if (word.startsWith("@")) {
        options.addAll(optionsIn(words(Files.readString(Path.of(word.substring(1))))));
      } else if (CLASS_PATH.contains(word) && rest.hasNext()) {
        rest.next();
      } else if (TWO_WORDS.matcher(word).matches() && rest.hasNext()) {
        options.add(word + "=" + rest.next());
      } else if (word.startsWith("-")) {
        options.add(word);
      } else {
        break;
      }
    }
    return options;
  }

  private static List<String> words(String text) {
    return text.lines()
        .filter(line -> !line.stripLeading().startsWith("#"))
        .flatMap(line -> WORD.matcher(line).results())
        .map(word -> word.group().replace("\"", ""))
        .toList();
  }

  /** Keeps the last of the options that set the same flag, as the JVM does. */
  private static Map<String, String> byName(Stream<String> options) {
    Map<String, String> last = new LinkedHashMap<>();
    options.forEach(option -> last.put(name(option), option));
    return last;
  }

  private static String name(String option) {
    if (option.startsWith("-XX:CompileCommand=")) {
      // The JVM applies every CompileCommand option, so a later one does not replace an earlier
      // one.
      return option;
    }
    return option.replaceFirst("^(-X(?:m[snx]|ss)).*|=.*", "$1").replaceFirst("^-XX:[+-]", "-XX:");
  }

  private static String scaled(String option, int nodes) {
    Matcher size = MEMORY.matcher(option);
    return size.matches() ? size.group(1) + Long.parseLong(size.group(2)) * nodes + "m" : option;
  }
}
