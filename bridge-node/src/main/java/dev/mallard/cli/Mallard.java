package dev.mallard.cli;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Printable;
import dev.mallard.cli.admin.ConnectCommand;
import dev.mallard.cli.admin.DeployCommand;
import dev.mallard.cli.admin.FingerprintCommand;
import dev.mallard.cli.admin.GatewayCommand;
import dev.mallard.cli.admin.ProbeCommand;
import dev.mallard.cli.admin.RoleCommand;
import dev.mallard.cli.admin.SourcesCommand;
import dev.mallard.cli.admin.TokenCommand;
import dev.mallard.cli.audit.AuditCommand;
import dev.mallard.cli.check.CheckCommand;
import dev.mallard.cli.check.NodeDependencies;
import dev.mallard.cli.common.ChainArguments;
import dev.mallard.cli.common.CommandChains;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.CompletionCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.ExitHook;
import dev.mallard.cli.common.HelpCommand;
import dev.mallard.cli.common.HttpOptions;
import dev.mallard.cli.common.PrintableWriter;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.UserPath;
import dev.mallard.cli.governance.CouncilCommand;
import dev.mallard.cli.governance.PauseCommand;
import dev.mallard.cli.governance.RecoverCommand;
import dev.mallard.cli.governance.ResumeCommand;
import dev.mallard.cli.holder.ClaimCommand;
import dev.mallard.cli.holder.DeliverCommand;
import dev.mallard.cli.holder.KeyCommand;
import dev.mallard.cli.holder.MessageCommand;
import dev.mallard.cli.holder.MigrateCommand;
import dev.mallard.cli.holder.ReleaseCommand;
import dev.mallard.cli.holder.RetryCommand;
import dev.mallard.cli.holder.TransferCommand;
import dev.mallard.cli.ledger.LedgerCommand;
import dev.mallard.cli.ledger.MirrorCommand;
import dev.mallard.cli.ledger.ReconcileCommand;
import dev.mallard.cli.node.DoctorCommand;
import dev.mallard.cli.node.IndexCommand;
import dev.mallard.cli.node.InitCommand;
import dev.mallard.cli.node.NodeCommand;
import dev.mallard.cli.node.ReloadCommand;
import dev.mallard.cli.node.RemoteCommand;
import dev.mallard.cli.node.StatusCommand;
import dev.mallard.cli.price.PriceCommand;
import dev.mallard.cli.route.GasPoolCommand;
import dev.mallard.cli.route.RouteCommand;
import dev.mallard.cli.validator.ValidatorCommand;
import dev.mallard.cli.watch.WatchCommand;
import dev.mallard.config.FileErrors;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.input.PrivateKeys;
import dev.mallard.config.input.Urls;
import dev.mallard.keys.AlgorandMnemonic;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.Connectors;
import dev.mallard.node.ContractServices;
import dev.mallard.node.MallardNode;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.picsou.internal.wire.Release;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The {@code mallard} root command. Without a subcommand it prints its help. */
@Command(
    name = "mallard",
    description = "A bridge node that runs beside each validator of a chain, and its setup tools.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "From two chains to a bridge:",
      "  0. key new, key send     funded accounts for administrators and validators",
      "  1. probe, deploy         each chain's administrator deploys the contracts",
      "  2. validator setup       each validator generates its keys and bonds its stake",
      "  3. connect --wait        the administrators register each chain on the other",
      "  4. run                   each validator starts its node",
      "",
      "For etcd clusters, start with mallard mirror or mallard reconcile.",
      "Each command prints the next step. For details, run mallard help COMMAND."
    })
public final class Mallard extends CommandGroup {

  private Mallard() {}

  /** Parses the arguments, runs the chosen subcommand and exits with its code. */
  public static void main(String[] args) {
    try {
      System.exit(commandLineFor(args).execute(args));
    } catch (RuntimeException | Error bug) {
      // On an uncaught exception the JVM would exit with 1, which scripts would take for a failed
      // check.
      System.exit(onBug(bug, new CommandLine(CommandSpec.create()).getErr()));
    }
  }

  /**
   * Returns the {@code mallard} command line with all of its subcommands.
   *
   * @param extraCommands additional subcommands, which the help lists first
   */
  public static CommandLine commandLine(Object... extraCommands) {
    return commandLineFor(new String[0], extraCommands);
  }

  /**
   * Returns the {@code mallard} command line with only the subcommand that the first argument
   * names, because building picocli's model of every subcommand would slow down startup. All
   * subcommands are included if the first argument names none, or names {@code help} or {@code
   * completion}.
   */
  public static CommandLine commandLineFor(String[] arguments, Object... extraCommands) {
    List<Subcommand> all =
        Stream.concat(
                Stream.of(extraCommands)
                    .map(extra -> new Subcommand(extra.getClass(), () -> extra)),
                subcommands().stream())
            .toList();
    List<Subcommand> named =
        all.stream()
            .filter(one ->
                arguments.length > 0 && one.isNamed(arguments[0]) && !one.needsAllSubcommands())
            .limit(1)
            .toList();
    CommandLine mallard = new ArgumentFiles(new Mallard());
    for (Subcommand subcommand : named.isEmpty() ? all : named) {
      Object element = subcommand.factory().get();
      mallard.addSubcommand(
          element instanceof CommandGroup group ? group.withSubcommands() : element);
    }
    mallard.getSubcommands().values().stream()
        .filter(one -> !List.of(extraCommands).contains(one.<Object>getCommand()))
        .forEach(one -> {
          addHelpOptions(one);
          HttpOptions.addTo(one);
        });
    setVersionProvider(mallard);
    mallard.getCommandSpec().exitCodeOnExecutionException(ExitCode.SOFTWARE);
    EnumValues.register(mallard);
    return mallard
        .registerConverter(Path.class, new UserPath())
        .setExecutionStrategy(
            parsed -> ChainNames.newScope().call(() -> execute(parsed, extraCommands)))
        .setParameterExceptionHandler(Mallard::onUsageError)
        .setExecutionExceptionHandler(Mallard::onFailure);
  }

  /**
   * Adds {@code --help} to a command and its subcommands, and lists their options in declaration
   * order. A subcommand implemented as a {@code @Command} method must set {@code
   * mixinStandardHelpOptions} in its annotation instead: picocli maps options to method parameters
   * by position, and help options added later would break that mapping.
   */
  private static void addHelpOptions(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (!spec.mixinStandardHelpOptions()) {
      spec.mixinStandardHelpOptions(true);
    }
    spec.usageMessage().sortOptions(false);
    command.getSubcommands().values().forEach(Mallard::addHelpOptions);
  }

  /** Sets the text that {@code --version} prints, for a command and all its subcommands. */
  private static void setVersionProvider(CommandLine command) {
    command.getCommandSpec().versionProvider(() -> new String[] {"mallard " + Release.version()});
    command.getSubcommands().values().forEach(Mallard::setVersionProvider);
  }

  /**
   * Runs the parsed command, replacing control characters in its output. Only help output and the
   * commands in {@code extraCommands} may print terminal escape codes.
   */
  private static int execute(ParseResult parsed, Object... extraCommands) {
    Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
    if (helpExitCode != null) {
      return helpExitCode;
    }
    List<CommandLine> named = parsed.asCommandLineList();
    if (named.size() > 1 && !List.of(extraCommands).contains(named.get(1).<Object>getCommand())) {
      // Setting a top-level command's writers also sets those of its subcommands.
      CommandLine command = named.get(1);
      command.setOut(PrintableWriter.over(command.getOut()));
      command.setErr(PrintableWriter.over(command.getErr()));
    }
    UserPath.warnOfLiterals(named.getLast());
    HttpOptions.apply(named.getLast(), System.getenv());
    ChainArguments chains = new ChainArguments(named.getLast(), Terminal.ofProcess());
    try {
      chains.resolve();
      return SendingCommand.run(named.getLast(), () -> new CommandLine.RunLast().execute(parsed));
    } catch (IOException failure) {
      throw new CommandLine.ExecutionException(
          named.getLast(), FileErrors.describe(failure), failure);
    } finally {
      CommandChains.close(named.getLast());
      chains.reportChangedFiles();
    }
  }

  private static List<Subcommand> subcommands() {
    return List.of(
        new Subcommand(KeyCommand.class, KeyCommand::new),
        new Subcommand(InitCommand.class, InitCommand::new),
        new Subcommand(
            ValidatorCommand.class, () -> new ValidatorCommand(new ConfiguredNodeDependencies())),
        new Subcommand(CouncilCommand.class, CouncilCommand::new),
        new Subcommand(RecoverCommand.class, RecoverCommand::new),
        new Subcommand(
            CheckCommand.class, () -> new CheckCommand(new ConfiguredNodeDependencies())),
        new Subcommand(
            NodeCommand.class, () -> new NodeCommand(MallardNode::start, ExitHook.ofProcess())),
        new Subcommand(ReloadCommand.class, ReloadCommand::new),
        new Subcommand(RemoteCommand.class, RemoteCommand::new),
        new Subcommand(StatusCommand.class, StatusCommand::new),
        new Subcommand(DoctorCommand.class, DoctorCommand::new),
        new Subcommand(IndexCommand.class, IndexCommand::new),
        new Subcommand(TransferCommand.class, TransferCommand::new),
        new Subcommand(MessageCommand.class, MessageCommand::new),
        new Subcommand(AuditCommand.class, AuditCommand::new),
        new Subcommand(WatchCommand.class, WatchCommand::new),
        new Subcommand(DeliverCommand.class, DeliverCommand::new),
        new Subcommand(ClaimCommand.class, ClaimCommand::new),
        new Subcommand(ReleaseCommand.class, ReleaseCommand::new),
        new Subcommand(RetryCommand.class, RetryCommand::new),
        new Subcommand(PauseCommand.class, PauseCommand::new),
        new Subcommand(ResumeCommand.class, ResumeCommand::new),
        new Subcommand(MigrateCommand.class, MigrateCommand::new),
        new Subcommand(ProbeCommand.class, ProbeCommand::new),
        new Subcommand(DeployCommand.class, DeployCommand::new),
        new Subcommand(FingerprintCommand.class, FingerprintCommand::new),
        new Subcommand(SourcesCommand.class, SourcesCommand::new),
        new Subcommand(ConnectCommand.class, ConnectCommand::new),
        new Subcommand(PriceCommand.class, PriceCommand::new),
        new Subcommand(TokenCommand.class, TokenCommand::new),
        new Subcommand(RoleCommand.class, RoleCommand::new),
        new Subcommand(GatewayCommand.class, GatewayCommand::new),
        new Subcommand(RouteCommand.class, RouteCommand::new),
        new Subcommand(GasPoolCommand.class, GasPoolCommand::new),
        new Subcommand(LedgerCommand.class, LedgerCommand::new),
        new Subcommand(MirrorCommand.class, MirrorCommand::new),
        new Subcommand(ReconcileCommand.class, ReconcileCommand::new),
        new Subcommand(HelpCommand.class, HelpCommand::new),
        new Subcommand(CompletionCommand.class, CompletionCommand::new));
  }

  /** A subcommand whose class is not initialized until the command line needs it. */
  private record Subcommand(Class<?> type, Supplier<Object> factory) {
    boolean needsAllSubcommands() {
      return type == HelpCommand.class || type == CompletionCommand.class;
    }

    boolean isNamed(String word) {
      Command annotation = type.getAnnotation(Command.class);
      return annotation != null
          && (annotation.name().equals(word) || List.of(annotation.aliases()).contains(word));
    }
  }

  /**
   * Reports a usage error with one message and a pointer to {@code --help}, rather than with the
   * full usage text.
   */
  private static int onUsageError(ParameterException error, String[] arguments) {
    CommandLine command = error.getCommandLine();
    // Search all arguments for an Algorand recovery phrase, not the error's text. That text may
    // quote only some of the phrase's words, which redaction would miss.
    String message =
        AlgorandMnemonic.appearsIn(String.join(" ", arguments))
            ? PrivateKeys.PHRASE_IN_ARGUMENTS
            : PrivateKeys.redact(
                lines(Urls.maskLogins(String.valueOf(error.getMessage()), arguments)));
    // picocli adds its own prefix to the errors of option groups.
    command.getErr().println("mallard: " + message.replaceFirst("^Error: ", ""));
    command.getErr().println("See " + command.getCommandSpec().qualifiedName() + " --help");

    command.getErr().flush();
    return command.getCommandSpec().exitCodeOnInvalidInput();
  }

  private static String lines(@Nullable String text) {
    return String.valueOf(text).lines().map(Printable::of).collect(Collectors.joining("\n"));
  }

  /**
   * Prints an I/O error or an unavailable signer as a message without a stack trace, because the
   * operator can fix it. Any other exception is a bug. It gets its stack trace, and an exit code
   * that no script can mistake for the result of a check.
   */
  private static int onFailure(Exception failure, CommandLine command, ParseResult parsed) {
    if (failure instanceof UncheckedIOException wrapped) {
      return onFailure(Objects.requireNonNull(wrapped.getCause()), command, parsed);
    }
    if (failure instanceof IOException || failure instanceof SignerUnavailableException) {
      command.getErr().println("mallard: " + FileErrors.describe(failure));

      command.getErr().flush();
      return ExitCode.FAILED;
    }
    return onBug(failure, command.getErr());
  }

  private static int onBug(Throwable bug, PrintWriter err) {
    err.println("mallard: internal error, so there is no result. Please report it:");
    bug.printStackTrace(err);
    err.flush();
    return ExitCode.SOFTWARE;
  }

  /**
   * Opens a node's components for {@code mallard check --live} in the same way as {@link
   * MallardNode} does.
   */
  public static final class ConfiguredNodeDependencies implements NodeDependencies {
    private final SignatureScheme scheme = SignatureSchemes.fastest();

    @Override
    public BridgeSigner bridgeKey(NodeConfig config) throws IOException {
      BridgeSigner key = config.identity().key().open(scheme);
      try {
        key.probe();
      } catch (SignerUnavailableException unreachable) {
        throw new IOException(unreachable.getMessage(), unreachable);
      }
      return key;
    }

    /**
     * Connects to the local chain with a randomly generated key, because {@code mallard check}
     * sends no transactions.
     */
    @Override
    public ChainConnector connect(NodeConfig config) throws IOException {
      return Connectors.open(config, BridgeKey.generate(scheme, new SecureRandom()));
    }

    @Override
    public Registry localRegistry(NodeConfig config) throws IOException {
      return Connectors.localValidators(config).read();
    }

    @Override
    public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
        throws IOException {
      return ContractServices.remoteRegistry(chain, registry);
    }
  }

  /**
   * Converts enum arguments. Like picocli, it accepts a constant's name or its text in any case,
   * but its error lists each value only once.
   */
  static final class EnumValues {
    private EnumValues() {}

    /** Registers a converter for each enum type that a command or its subcommands take. */
    static void register(CommandLine command) {
      command.getCommandSpec().args().stream()
          .flatMap(argument -> Stream.of(argument.auxiliaryTypes()))
          .filter(Class::isEnum)
          .forEach(type -> register(command, type));
      command.getSubcommands().values().forEach(EnumValues::register);
    }

    private static <T> void register(CommandLine command, Class<T> type) {
      command.registerConverter(type, text -> parse(text, List.of(type.getEnumConstants())));
    }

    private static <T> T parse(String text, List<T> values) {
      for (T value : values) {
        if (text.equalsIgnoreCase(value.toString())
            || text.equalsIgnoreCase(((Enum<?>) value).name())) {
          return value;
        }
      }
      String listed = values.stream().map(String::valueOf).collect(Collectors.joining(", "));
      throw new TypeConversionException(
          "'" + text + "' is not one of: " + listed.toLowerCase(Locale.ROOT));
    }
  }
}
