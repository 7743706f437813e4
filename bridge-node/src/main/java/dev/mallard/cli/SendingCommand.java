package dev.mallard.cli;

import dev.mallard.cli.common.CommandChains;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.common.UserPath;
import dev.mallard.cli.signing.ExportOptions;
import dev.mallard.cli.signing.SignerOptions;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import dev.mallard.text.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Runs a command that can send transactions, which is one with {@link TransactionOptions}. It sets
 * up the {@link Executor} that shows, signs, records and sends them.
 */
public final class SendingCommand {
  /** The system property that names the state folder, and overrides the environment. */
  public static final String STATE_PROPERTY = "mallard.state";

  /**
   * The options that do not change what is sent, and so are ignored when a run is matched with an
   * earlier run of the same command. The key's options are among them, because the executor
   * compares the signing account itself.
   */
  private static final Set<String> INCIDENTAL =
      Set.of(
          TransactionOptions.Payment.KEY,
          "--key",
          "--password-file",
          "--first-round",
          "--valid-rounds",
          "--discard",
          "--yes",
          "--accept",
          "--dry-run",
          "--json",
          "--wait",
          "--interval",
          "--confirm",
          "--timeout",
          "--node",
          "--proxy",
          "--headers-file",
          "--rpc-ca-file",
          "--rpc-token-file");

  private SendingCommand() {}

  private record User(TransactionOptions options) implements Invocation.User {
    @Override
    public void tell(String line) {
      options.progressWriter().println(line);
    }

    @Override
    public void warn(String warning) {
      options.warn(warning);
    }

    @Override
    public boolean confirms(String question) throws IOException {
      return options.confirms(question);
    }
  }

  /** Returns whether a command can send transactions. */
  public static boolean sends(CommandSpec command) {
    return mixin(command, TransactionOptions.class).isPresent();
  }

  static int run(CommandLine command, IntSupplier body) throws IOException {
    Optional<TransactionOptions> options =
        mixin(command.getCommandSpec(), TransactionOptions.class);
    if (options.isEmpty()) {
      return body.getAsInt();
    }
    var payment = mixin(command.getCommandSpec(), TransactionOptions.Payment.class);
    Optional<String> key = payment.flatMap(TransactionOptions.Payment::key);
    if (key.isPresent() && !key.get().matches("[!-~]{1,255}")) {
      throw new CommandLine.ParameterException(
          command,
          TransactionOptions.Payment.KEY + " must have 1 to 255 ASCII characters, and no space");
    }
    if (payment.isPresent() && key.isEmpty() && options.get().isExporting()) {
      throw new CommandLine.ParameterException(
          command,
          "--export needs "
              + TransactionOptions.Payment.KEY
              + " for a payment, so that a repeat cannot pay again");
    }
    Invocation invocation =
        new Invocation(
            request(command),
            payment.isPresent(),
            command.getCommand() instanceof TransactionOptions.Urgent,
            key,
            options.get().isDryRun(),
            new User(options.get()),
            options.get().exportRequest());
    Executor executor =
        new Executor(stateFolder().resolve("transactions"), invocation, InstantSource.system());
    Thread report = new Thread(() -> executor.interrupt().forEach(command.getErr()::println));
    Runtime.getRuntime().addShutdownHook(report);
    try (executor) {
      executor.claimKey();
      options.get().use(executor);
      CommandChains.open(command, executor.earlierRuns());
      int code = body.getAsInt();
      // Mark the run as complete even if the command will exit as unfinished because another
      // account must still act. This account has sent all that it can.
      if (code == ExitCode.OK || options.get().isRefunded()) {
        executor.markComplete();
      }
      Optional<JsonOption> json = mixin(command.getCommandSpec(), JsonOption.class);
      if (json.isPresent() && executor.exportedFile().isPresent()) {
        // A command that exports its transactions prints no report, so print the exported file's
        // JSON here. The exit code stays the one that the command has returned.
        int _ = json.get().render(Report.of(List.of(), executor.exportedFile().get()));
      }
      return code == ExitCode.OK && options.get().isUnfinished() ? ExitCode.UNFINISHED : code;
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(report);
      } catch (IllegalStateException exiting) {
        // The hook is already running.
      }
    }
  }

  private static Path stateFolder() {
    String named =
        System.getProperty(STATE_PROPERTY, System.getenv().getOrDefault("MALLARD_STATE_DIR", ""));
    if (!named.isEmpty()) {
      return new UserPath().convert(named);
    }
    Path states = Path.of(System.getenv().getOrDefault("XDG_STATE_HOME", ""));
    // For an account without a home folder, user.home is "?". Resolve it against the root, so that
    // the records' location does not depend on the working folder.
    Path home = Path.of("/").resolve(System.getProperty("user.home", ""));
    return (states.isAbsolute() ? states : home.resolve(".local", "state")).resolve("mallard");
  }

  /**
   * Returns the text by which the executor recognizes a repeated run: the command and its
   * arguments, independent of the order and spelling of the options.
   */
  private static String request(CommandLine command) {
    Map<String, List<String>> arguments = new TreeMap<>();
    for (ArgSpec argument : command.getParseResult().matchedArgs()) {
      String name =
          argument instanceof OptionSpec option
              ? option.longestName()
              : ((CommandLine.Model.PositionalParamSpec) argument).index().toString();
      // Ignore an EVM --account, because a run that signs for the same account with a keystore has
      // no such option, and must still match.
      boolean isEvmAccount =
          name.equals("--account")
              && argument.getValue() instanceof AccountAddress account
              && account.family().equals(ChainDescriptor.DEFAULT_FAMILY);
      if (!isEvmAccount && !INCIDENTAL.contains(name) && !SignerOptions.NAMES.contains(name)) {
        arguments.put(
            name,
            argument.originalStringValues().stream()
                .map(value -> normalize(argument, name, value))
                .toList());
      }
    }
    return command.getCommandSpec().qualifiedName() + " " + arguments;
  }

  private static String normalize(ArgSpec argument, String name, String value) {
    if (name.equals("--rpc")) {
      return "URL"; // A repeat may ask another node. The executor compares the network itself.
    }
    if (name.equals(ExportOptions.EXPORT)) {
      return "FOLDER";
    }
    boolean isFile =
        List.of(argument.auxiliaryTypes()).contains(Path.class) && !value.contains("://");
    String text = isFile ? Path.of(value).toAbsolutePath().normalize().toString() : value;
    return text.length() + ":" + text;
  }

  private static <T> Optional<T> mixin(CommandSpec command, Class<T> type) {
    return command.mixins().values().stream()
        .flatMap(mixin ->
            type.isInstance(mixin.userObject())
                ? Stream.of(type.cast(mixin.userObject()))
                : mixin(mixin, type).stream())
        .findFirst();
  }
}
