import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes snapshots of the interfaces that Java code defines: commands, exit codes, configuration keys, metrics, JSON documents and the Java API. The Java API snapshot is a jar, and the others are text files with one fact per line. The arguments are a built
 * checkout, whose classes must be on the class path, and the output folder. This tool uses reflection so that it also works on builds of earlier releases.
 */
final class JavaSnapshot {
  private static final String LIBRARY = "bridge-node/picsou";

  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    Path checkout = Path.of(args[0]);
    Path out = Path.of(args[1]);
    List<String> commands = commands();
    Files.write(out.resolve("cli.txt"), commands);
    Files.write(out.resolve("exit-codes.txt"), exitCodes());
    Files.write(out.resolve("configuration.txt"), configurationKeys());
    List<ClassModel> node = classes(checkout, "bridge-node");
    Program program =
        new Program(Stream.concat(node.stream(), classes(checkout, "testnet").stream()).toList());
    Files.write(
        out.resolve("metrics.txt"),
        node.stream().flatMap(model -> MetricLabels.namesIn(model).stream()).toList());
    Files.write(out.resolve("metric-labels.txt"), MetricLabels.facts(program, node));
    Files.write(out.resolve("json.txt"), JsonDocuments.facts(program, commands));
    List<ClassModel> api = classes(checkout, "contracts-abi", "stake-registry", "chain-connectors");
    if (Files.isDirectory(checkout.resolve(LIBRARY))) { // Releases up to 0.4.0 lack it.
      api.addAll(classes(checkout, LIBRARY));
    }
    ApiJar.write(api, out.resolve("java-api.jar"));
  }

  private static List<String> commands() throws ReflectiveOperationException {
    Method factory = open(type("testnet.app.MallardTestnet").getDeclaredMethod("commandLine"));
    List<String> facts = new ArrayList<>();
    addCommand("mallard", ((CommandLine) factory.invoke(null)).getCommandSpec(), facts);
    return facts;
  }

  private static void addCommand(String path, CommandSpec command, List<String> facts) {
    facts.add(path);
    facts.add(path + " exits " + command.exitCodeOnInvalidInput() + " on invalid input");
    for (OptionSpec option : command.options()) {
      for (String name : option.names()) {
        addArgument(path + " " + name, option, facts);
        if (option.negatable()) {
          facts.add(path + " " + name + " is negatable");
        }
      }
      if (isRequired(option)) {
        facts.add(path + " requires " + option.longestName());
      }
    }
    for (var positional : command.positionalParameters()) {
      String name = "<" + positional.index().min() + ">";
      addArgument(path + " " + name, positional, facts);
      if (isRequired(positional)) {
        facts.add(path + " requires " + name);
      }
    }
    command
        .subcommands()
        .forEach((name, sub) -> addCommand(path + " " + name, sub.getCommandSpec(), facts));
  }

  private static boolean isRequired(ArgSpec argument) {
    var group = argument.group();
    return argument.required()
        && (group == null || (!group.exclusive() && group.multiplicity().min() > 0));
  }

  private static void addArgument(String path, ArgSpec argument, List<String> facts) {
    if (argument.arity().min() == 0) {
      facts.add(path);
    }
    if (argument.arity().max() > 0) {
      facts.add(path + " VALUE");
    }
    if (argument.isMultiValue()) {
      facts.add(path + " repeats");
    }
    if (argument.completionCandidates() != null) {
      for (String choice : argument.completionCandidates()) {
        facts.add(path + "=" + choice.toLowerCase(Locale.ROOT));
      }
    }
  }

  private static List<String> exitCodes() throws ReflectiveOperationException {
    List<String> facts = new ArrayList<>();
    Class<?> node = type("app.cli.ExitCode");
    Class<?> testnet;
    try {
      testnet = type("testnet.app.Exit"); // Only earlier releases have this class.
    } catch (ClassNotFoundException shared) {
      testnet = node;
    }
    addCodes(facts, "ExitCode", node);
    addCodes(facts, "Exit", testnet);
    return facts;
  }

  private static void addCodes(List<String> facts, String name, Class<?> codes)
      throws IllegalAccessException {
    for (Field code : codes.getDeclaredFields()) {
      facts.add(name + "." + code.getName() + " " + open(code).get(null));
    }
  }

  private static List<String> configurationKeys() throws ReflectiveOperationException {
    List<String> facts = new ArrayList<>();
    Class<?> keys = type("config.ConfigKey");
    if (keys.isEnum()) { // ConfigKey is an enum only in builds of earlier releases.
      for (Object key : keys.getEnumConstants()) {
        facts.add("node.toml " + open(keys.getDeclaredMethod("key")).invoke(key));
        if (!(boolean) open(keys.getDeclaredMethod("isOfRemote")).invoke(key)) {
          facts.add("environment " + open(keys.getDeclaredMethod("variable")).invoke(key));
        }
      }
    } else {
      addProvidedKeys(keys, facts);
    }
    Class<?> chainFile = chainFileType();
    Field chainKeys = open(chainFile.getDeclaredField("KEYS"));
    ((Collection<?>) chainKeys.get(null)).forEach(key -> facts.add("chain.toml " + key));
    return facts;
  }

  /** Adds the configuration keys that all nodes share and those of the built-in chain families. */
  private static void addProvidedKeys(Class<?> keys, List<String> facts)
      throws ReflectiveOperationException {
    List<Object> providers = new ArrayList<>();
    ServiceLoader.load(type("chain.spi.ConnectorProvider")).forEach(providers::add);
    Object all = open(keys.getDeclaredMethod("all", Collection.class)).invoke(null, providers);
    Method variableOf = open(keys.getDeclaredMethod("variableOf", String.class));
    for (Object key : ((Map<?, ?>) all).keySet()) {
      facts.add("node.toml " + key);
      if (!key.toString().startsWith("remote.")) {
        facts.add("environment " + variableOf.invoke(null, key));
      }
    }
  }

  private static List<ClassModel> classes(Path checkout, String... modules) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    for (String module : modules) {
      try (Stream<Path> files = Files.walk(checkout.resolve(module + "/target/classes"))) {
        for (Path file : files.filter(f -> f.toString().endsWith(".class")).sorted().toList()) {
          classes.add(ClassFile.of().parse(file));
        }
      }
    }
    return classes;
  }

  /** Finds the class in this build, or where an earlier release has it. */
  private static Class<?> chainFileType() throws ClassNotFoundException {
    for (String name : List.of("bridge.evm.chainfile.ChainFile", "evm.chainfile.ChainFile")) {
      try {
        return type(name);
      } catch (ClassNotFoundException elsewhere) {
        // The next name is that of an older release.
      }
    }
    return type("setup.ChainFile");
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("dev.mallard." + name);
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}
