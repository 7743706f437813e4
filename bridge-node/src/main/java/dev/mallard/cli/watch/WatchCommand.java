package dev.mallard.cli.watch;

import dev.mallard.cli.audit.RouteBoundsOption;
import dev.mallard.cli.audit.ShortfallOptions;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.common.TransactionOptions.AccountOptions;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TrustedProxies;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.WatchService;
import dev.mallard.watcher.WatchSettings;
import dev.mallard.watcher.WatchedEndpoints;
import dev.mallard.watcher.route.ChosenAllowances;
import dev.mallard.watcher.webhook.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard watch}: runs a watcher until the process is asked to exit. */
@Command(
    name = "watch",
    description = "Watch connected chains for forgeries, raise alerts, and pause payouts on proof.",
    footer = {
      "",
      "Needs no stake and no bridge node. Without the guardian's key it only alerts.",
      "If that key is the administrator's too, it prolongs a pause that is still needed.",
      "With the key of a listed token route's verifier, it confirms that route's genuine payouts,",
      "up to a daily allowance, and none while a proof of a forgery stands.",
      "It follows changes to the routes that the chain files list.",
      "It never resumes and never slashes. docs/operate/WATCHER.md lists the alerts.",
      "Put options with secrets into a file, and give it as @FILE."
    })
public final class WatchCommand extends BaseCommand {
  private static final Logger LOG = LoggerFactory.getLogger(WatchCommand.class);
  private static final int PORT_MAX = 65_535;

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE",
      converter = ChainSource.class,
      description =
          "Two or more chain files written by `mallard deploy`; an alternative to --chain."
              + ChainSource.HELP)
  private List<Path> files = List.of();

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private WatchRpcs rpcs = new WatchRpcs();
  @Mixin private AccountOptions guardian = new AccountOptions();

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "Use the key only on this chain, by name or ID, because it is not the guardian of all. Repeat it for each chain.")
  private List<Long> at = List.of();

  @Option(
      names = "--ignore-chain",
      paramLabel = "ID",
      description =
          "Raise no alert for this connected chain, which the watcher leaves out. Repeat it for each chain.")
  private List<String> ignored = List.of();

  @Mixin private WatchTimes times = new WatchTimes();

  @Mixin private AllowanceOption allowances = new AllowanceOption();
  @Mixin private ShortfallOptions shortfalls = new ShortfallOptions();
  @Mixin private RouteBoundsOption routeBounds = new RouteBoundsOption();

  @Option(
      names = "--data-dir",
      paramLabel = "FOLDER",
      description = "The folder for state and evidence (default: ${DEFAULT-VALUE}).")
  private Path folder = Path.of("watch-data");

  @Mixin private WebhookOptions webhook = new WebhookOptions();

  @Option(
      names = "--test-alert",
      description =
          "Only post a critical test alert to the webhook, and exit: with 0 if it was accepted, and with 1 if not.")
  private boolean isTest;

  @Option(
      names = "--api-host",
      paramLabel = "ADDRESS",
      description = "Address of the status, health and metrics routes (default: ${DEFAULT-VALUE}).")
  private String host = "127.0.0.1";

  @Option(
      names = "--api-port",
      paramLabel = "PORT",
      description = "Their port (default: ${DEFAULT-VALUE}).")
  private int port = 8002;

  @Option(
      names = "--api-token-file",
      paramLabel = "FILE",
      description = "A file with their bearer token; required unless the address is loopback.")
  private @Nullable Path tokenFile;

  @Option(
      names = "--api-trusted-proxies",
      paramLabel = "LIST",
      description =
          "Reverse proxies that may forward client addresses: comma-separated IP addresses or CIDR"
              + " blocks, or none (default: loopback).")
  private @Nullable String proxies;

  @Override
  public Integer call() throws IOException {
    Optional<Receiver> receiver = webhook.receiver();
    if (isTest) {
      return sendTest(receiver.orElseThrow(() -> usageError("--test-alert needs --webhook URL")));
    }
    NodeConfig.Api api =
        new NodeConfig.Api(host, port, Optional.ofNullable(tokenFile))
            .withTrustedProxies(trustedProxies());
    require(
        port >= 1 && port <= PORT_MAX, "--api-port " + port + " is not between 1 and " + PORT_MAX);
    require(
        api.isLoopback() || tokenFile != null,
        "--api-host " + host + " is not a loopback address: add --api-token-file");
    List<ChainDescriptor> chains = chains();
    WatchSettings timing = times.settings(rpcs.quorum(chains));
    if (guardian.isChosen() && chains.stream().noneMatch(WatchCommand::listsRoutes)) {
      times.requirePausePolicy(); // The key cannot be a verifier's.
    }
    for (long id : at) {
      require(
          chains.stream().anyMatch(chain -> chain.id().value() == id),
          "--at " + id + " is not a watched chain");
    }
    WatchSettings settings =
        timing.expecting(
            shortfalls.byConnection(chains),
            ignored(chains),
            routeBounds.watcherBounds(),
            allowances.chosen());
    Optional<AccountKey> key = openGuardian();
    List<WatchedEndpoints> watched = new ArrayList<>();
    for (ChainDescriptor chain : chains) {
      watched.add(endpoints(chain, chains, key));
    }
    List<String> names = watched.stream().map(WatchCommand::describe).toList();
    var outputs = new WatchService.Outputs(folder, api, receiver);
    return ChainNames.shareWithProcess(() -> {
      try (WatchService service = WatchService.start(settings, watched, outputs)) {
        LOG.info(
            "Watching {} and {}; status on port {} at /v1/watch",
            String.join(", ", names.subList(0, names.size() - 1)),
            names.getLast(),
            port);
        LOG.error(
            "The watcher has failed; restart it, and please report this", service.awaitFailure());
        return ExitCode.FAILED;
      }
    });
  }

  private List<ChainDescriptor> chains() throws IOException {
    if (files.isEmpty()) {
      return bridge.descriptors();
    }
    require(
        files.size() >= 2 && !bridge.isChosen(),
        "name two files or more, or use only --chain or --dir");
    List<ChainDescriptor> chains = new ArrayList<>();
    for (Path file : files) {
      ChainDescriptor chain = Families.read(file);
      require(
          ChainDescriptor.find(chains, chain.id()).isEmpty(),
          "two files describe chain " + chain.id() + ": give one for each chain");
      chains.add(chain);
    }
    return chains;
  }

  private Set<RsmId> ignored(List<ChainDescriptor> chains) {
    Set<RsmId> ids = new HashSet<>();
    for (String text : ignored) {
      try {
        RsmId id = RsmId.parse(text);
        require(
            ChainDescriptor.find(chains, id).isEmpty(),
            "--ignore-chain " + id + " is a watched chain");
        ids.add(id);
      } catch (IllegalArgumentException invalid) {
        throw usageError("--ignore-chain '" + text + "': " + invalid.getMessage());
      }
    }
    return ids;
  }

  private int sendTest(Receiver receiver) {
    try {
      WatchService.sendTestAlert(receiver);
    } catch (IOException failure) {
      err()
          .println(
              "mallard: "
                  + receiver.name()
                  + " did not accept the test alert: "
                  + Receiver.describe(failure)
                  + "; check --webhook and --webhook-format");
      return ExitCode.FAILED;
    }
    return done(receiver.name() + " accepted the test alert. Check that it reaches a person.");
  }

  private TrustedProxies trustedProxies() {
    if (proxies == null) {
      return TrustedProxies.LOOPBACK;
    }
    Optional<TrustedProxies> parsed = TrustedProxies.parse(List.of(proxies.split(",", -1)));
    require(parsed.isPresent(), "--api-trusted-proxies: " + TrustedProxies.REMEDY);
    return parsed.orElseThrow();
  }

  /**
   * Opens the watcher's key, if one is given. Without a key, an option that needs one is an error
   * rather than a warning, because the operator would be expecting pauses that cannot be sent.
   */
  private Optional<AccountKey> openGuardian() throws IOException {
    if (guardian.isChosen()) {
      return Optional.of(guardian.open(Optional.empty()));
    }
    require(
        !isGiven(ChosenAllowances.OPTION),
        ChosenAllowances.OPTION + " needs the verifier's key: add --key, --signer or --wallet");
    Stream.concat(TransactionOptions.NAMES.stream(), Stream.of("--at", "--pause-unchecked"))
        .forEach(name ->
            require(
                !isGiven(name),
                name + " needs the guardian's key: add --key, --signer or --wallet"));
    return Optional.empty();
  }

  private boolean isGuarded(ChainDescriptor chain) {
    return at.isEmpty() || at.contains(chain.id().value());
  }

  private WatchedEndpoints endpoints(
      ChainDescriptor chain, List<ChainDescriptor> all, Optional<AccountKey> key)
      throws IOException {
    Optional<AccountKey> own = key.filter(_ -> isGuarded(chain));
    require(
        own.stream().allMatch(one -> Families.of(chain).accountOf(one).isPresent()),
        "the key has no account on "
            + chain.label()
            + ": name the chains that it guards with --at");
    return new WatchedEndpoints(
        rpcs.endpoints(chain, all), own, own.isEmpty() || times.hasPausePolicy(), pathOf(chain));
  }

  /**
   * Returns the file from which a chain was read, so that the watcher can reload it. It returns
   * empty for a file that can be read only once, such as a pipe.
   */
  private Optional<Path> pathOf(ChainDescriptor chain) throws IOException {
    for (Path file : files.isEmpty() ? bridge.paths() : files) {
      if (Files.isRegularFile(file) && Families.read(file).id().equals(chain.id())) {
        return Optional.of(file);
      }
    }
    LOG.warn(
        "The file of {} is not a regular file, so a route that it lists later needs a restart",
        chain.label());
    return Optional.empty();
  }

  private static boolean listsRoutes(ChainDescriptor chain) {
    return !chain.applications().routes().isEmpty();
  }

  private static String describe(WatchedEndpoints chain) {
    String role = chain.hasPausePolicy() ? " (as guardian)" : " (as verifier)";
    return chain.files().getFirst().label()
        + (chain.guardian().isPresent() ? role : " (alerts only)");
  }
}
