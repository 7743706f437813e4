package dev.mallard.cli.common;

import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainFileUrl;
import dev.mallard.operations.family.chain.Fingerprint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Resolves a command's {@link ChainSource} and {@link ChainName} arguments between parsing and
 * execution. Commands thus see only local files and chain ids, and cannot use a download that has
 * not been verified.
 */
public final class ChainArguments {
  private static final String SUCCESSOR_FOLDER = "successor";

  private final CommandLine command;
  private final Terminal terminal;

  /**
   * The chain files that the command was given, each with its SHA-256 fingerprint from before the
   * command ran.
   */
  private final Map<Path, Optional<Fingerprint>> files = new LinkedHashMap<>();

  public ChainArguments(CommandLine command, Terminal terminal) {
    this.command = command;
    this.terminal = terminal;
  }

  /** Replaces each URL with the path of its stored file, and then each chain name with its id. */
  public void resolve() throws IOException {
    for (ArgSpec argument : matched(command, ChainSource.class)) {
      replace(argument, text -> remember(file(argument, text, folder())));
    }
    for (ArgSpec argument : matched(command, ChainSource.Rewritten.class)) {
      remember(argument.getValue());
    }
    for (ArgSpec argument : matched(command, ChainSource.Successor.class)) {
      replace(argument, text -> file(argument, text, folder().resolve(SUCCESSOR_FOLDER)));
    }
    for (ArgSpec argument : matched(command, ChainSource.OrText.class)) {
      replace(
          argument,
          text -> ChainFileUrl.isUrl(text) ? file(argument, text, folder()).toString() : text);
    }
    for (ArgSpec argument : matched(command, ChainName.class)) {
      replace(argument, text -> id(argument, text));
    }
  }

  /** Prints the new fingerprint of each given file that the command has rewritten. */
  public void reportChangedFiles() {
    files.forEach((file, before) -> {
      Optional<Fingerprint> now = ChainFileStore.fingerprintOf(file);
      if (now.isPresent() && !now.equals(before)) {
        note(file + " has changed. Publish it again, and share its new fingerprint: " + now.get());
      }
    });
  }

  /** Returns whether the command was given a chain or ledger file by URL. */
  static boolean hasUrl(CommandLine command) {
    return Stream.of(ChainSource.class, ChainSource.Successor.class, ChainSource.OrText.class)
        .flatMap(converter -> matched(command, converter).stream())
        .flatMap(argument -> argument.stringValues().stream())
        .anyMatch(ChainFileUrl::isUrl);
  }

  private interface Resolver {
    Object resolve(String text) throws IOException;
  }

  private static void replace(ArgSpec argument, Resolver resolver) throws IOException {
    List<Object> values = new ArrayList<>();
    for (String text : argument.stringValues()) {
      values.add(resolver.resolve(text));
    }
    argument.setValue(argument.isMultiValue() ? values : values.getLast());
  }

  private static List<ArgSpec> matched(CommandLine command, Class<?> converter) {
    return command.getParseResult().matchedArgs().stream()
        .distinct()
        .filter(argument -> Stream.of(argument.converters()).anyMatch(converter::isInstance))
        .toList();
  }

  private Path folder() {
    return command.getParseResult().matchedOptionValue("--dir", Path.of(""));
  }

  private Path remember(Path file) {
    files.put(file, ChainFileStore.fingerprintOf(file));
    return file;
  }

  private Path file(ArgSpec argument, String text, Path folder) throws IOException {
    if (!ChainFileUrl.isUrl(text)) {
      Path file = new UserPath().convert(text);
      // An @FILE argument reaches this point unexpanded if that file cannot be read.
      if (text.startsWith("@") && !Files.exists(file)) {
        throw usageError("the argument file " + file + " cannot be read");
      }
      return file;
    }
    ChainFileUrl url;
    try {
      url = ChainFileUrl.parse(text);
    } catch (IllegalArgumentException invalid) {
      throw usageError(name(argument) + " has an invalid URL: " + invalid.getMessage());
    }
    Fingerprint expected = url.fingerprint().orElseGet(() -> askForFingerprint(url));
    ChainFileStore store = new ChainFileStore(folder);
    Optional<Path> stored = store.find(expected);
    if (stored.isPresent()) {
      return stored.get();
    }
    Path file = store.add(url.download(expected), url.toString());
    if (!Fingerprint.of(file).equals(expected)) {
      note(
          url
              + " matches its fingerprint. Its copy "
              + file
              + " is used, with the token routes and gas pools that it lists.");
      return file;
    }
    note(url + " matches its fingerprint, and is stored as " + file + ".");
    Optional<URI> rpc = chainIn(file).map(ChainDescriptor::publicRpc);
    if (rpc.isPresent()) {
      note("Commands that run in that folder without --chain will use it too.");
    }
    if (!ChainFileUrl.isLoopback(url.location())
        && rpc.filter(ChainFileUrl::isLoopback).isPresent()) {
      note(
          ("warning: " + file + " names a loopback RPC URL, which refers to this machine. The")
              + " chain's administrator sets another with `mallard deploy --public-rpc`");
    }
    return file;
  }

  private Fingerprint askForFingerprint(ChainFileUrl url) {
    Optional<String> answer =
        command.getParseResult().matchedOptionValue("--yes", false)
            ? Optional.empty()
            : terminal.ask(
                "Paste the fingerprint of " + url + " that its administrator gave you: ");
    if (answer.isEmpty()) {
      throw usageError(
          (url + " needs a fingerprint: append #sha256=HEX, with the value that the chain's")
              + " administrator gave you");
    }
    try {
      return Fingerprint.parse(answer.get());
    } catch (IllegalArgumentException invalid) {
      throw usageError(String.valueOf(invalid.getMessage()));
    }
  }

  private long id(ArgSpec argument, String text) throws IOException {
    List<ChainDescriptor> known = ChainName.id(text).isPresent() ? List.of() : knownChains();
    try {
      return ChainName.resolve(text, known);
    } catch (IllegalArgumentException unknown) {
      throw usageError(name(argument) + " " + unknown.getMessage());
    }
  }

  private List<ChainDescriptor> knownChains() throws IOException {
    Optional<ChainName.Directory> directory = directories(command.getCommandSpec()).findFirst();
    if (files.isEmpty() && directory.isPresent()) {
      return directory.get().findDescriptors();
    }
    List<ChainDescriptor> known = new ArrayList<>();
    for (Path file : files.keySet()) {
      chainIn(file).ifPresent(known::add);
    }
    return known;
  }

  private static Optional<ChainDescriptor> chainIn(Path file) throws IOException {
    return LedgerFile.read(file).isPresent() ? Optional.empty() : Optional.of(Families.read(file));
  }

  private static Stream<ChainName.Directory> directories(CommandSpec spec) {
    return spec.userObject() instanceof ChainName.Directory directory
        ? Stream.of(directory)
        : spec.mixins().values().stream().flatMap(ChainArguments::directories);
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }

  /** Prints to standard error, because standard output may be reserved for JSON. */
  private void note(String line) {
    command.getErr().println(line);
  }

  private ParameterException usageError(String message) {
    return new ParameterException(command, message);
  }
}
