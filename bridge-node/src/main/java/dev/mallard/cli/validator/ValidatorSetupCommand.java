package dev.mallard.cli.validator;

import dev.mallard.cli.check.CheckCommand;
import dev.mallard.cli.check.NodeDependencies;
import dev.mallard.cli.check.SetupChecks;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.HttpOptions;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.node.InitOptions;
import dev.mallard.cli.setup.ConfigUpdate;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.SecretFile;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.text.Report;
import dev.mallard.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard validator setup}: takes a node from an empty folder to registered and checked.
 *
 * <p>The configuration is tested in memory, and written only just before the first transaction. A
 * run that fails on bad input therefore leaves no setting behind.
 */
@Command(
    name = "setup",
    description = {
      "Create a validator's key and node.toml, register it and check it: init, validator join and check --live in one command.",
      "It is safe to repeat. It keeps the key, sends only what is missing, and applies the options that you give to an existing node.toml."
    },
    footer = {
      "",
      "Checks that need `mallard connect`, a later epoch or running peers are shown as",
      "pending, and do not fail. --dry-run creates the key, but no node.toml.",
      "",
      "Exit codes: 0 no check failed, 1 a step or check failed, 2 invalid arguments,",
      "78 errors in the configuration."
    })
final class ValidatorSetupCommand extends BaseCommand {
  private final NodeDependencies dependencies;

  @Mixin private InitOptions init = new InitOptions();
  @Mixin private JoinOptions join = new JoinOptions();
  @Mixin private AuthorizationOptions authorization = new AuthorizationOptions();
  @Mixin private TransactionOptions transactions = new TransactionOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Override a configuration key for this command only. Repeatable.")
  private Map<String, String> overrides = new LinkedHashMap<>();

  private boolean isSaved;

  ValidatorSetupCommand(NodeDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** The JSON output. {@code joined} is false if the command ended before its transactions. */
  record Document(
      boolean ok, boolean joined, BridgeAddress bridgeKey, String config, List<Finding> checks) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    InitOptions.NodeFiles files = init.read();
    Family family = Families.of(files.local());
    ValidatorContext.requireFeatures(command(), family);
    authorization.validate();
    AccountKey owner = transactions.openAccount();
    Path path = files.folder().config();
    Optional<ConfigUpdate> update =
        Files.exists(path) ? Optional.of(init.update(files)) : Optional.empty();
    Optional<NodeConfig> draft = draft(files, update);
    if (draft.isEmpty()) {
      return ExitCode.CONFIG;
    }
    NodeConfig node = draft.get();
    say("Checking the bridge key, the RPC endpoints and the contracts...");
    BridgeSigner key = dependencies.bridgeKey(node);
    List<Finding> checks =
        new SetupChecks(node, files.chains(), key, dependencies, openChains())
            .beforeJoining(join.fund());
    // Show the warnings about the contracts here, because they matter most before a bond is posted.
    show(checks.stream().filter(row -> !row.remedy().isEmpty()).toList());
    if (checks.stream().anyMatch(Finding::fails)) {
      say(
          "Nothing was sent. Correct the options, such as --rpc, --chain or --fund, and repeat the command.");
      return finish(new Document(false, false, key.address(), path.toString(), checks));
    }
    Deployment chain = NodeChain.requireLocal(node.chain(), files.chains()).open(openChains());
    RegistryPlanner planner =
        ValidatorContext.plannerOf(chain, owner).registry(key.address(), authorization.read());
    ValidatorContext context =
        new ValidatorContext(command(), node, chain, planner, key.address(), key);
    Execution result =
        transactions
            .executor()
            .execute(join.plan(context, path, this::say).after(() -> save(files, update)));
    if (result instanceof Execution.Exported) {
      return ExitCode.of(result);
    }
    if (!result.isDone() || transactions.isDryRun()) {
      say("Nothing was sent, and " + path + " was not written.");
      return finish(
          new Document(
              ExitCode.of(result) == ExitCode.OK, false, key.address(), path.toString(), checks));
    }
    save(files, update);
    return verify(files, context);
  }

  /** Returns the configuration that the node will have, or prints its errors and returns empty. */
  private Optional<NodeConfig> draft(InitOptions.NodeFiles files, Optional<ConfigUpdate> update)
      throws IOException {
    files.requireSameChains();
    files.keptListings().forEach(this::warn);
    Path path = files.folder().config();
    if (update.isEmpty()) {

      if (!files.folder().hasKey()) {
        say(
            "Creating a new bridge key in "
                + path.toAbsolutePath().normalize().getParent()
                + ". To continue an earlier set-up instead, give its folder with --dir.");
      }
      files.folder().createKey(SignatureSchemes.fastest(), BridgeKeystore.WORK);
    } else if (!update.get().changes().isEmpty()) {
      say(
          "This updates "
              + path
              + ": "
              + String.join(", ", update.get().changes())
              + ". "
              + howToApply(path, update.get().text()));
    }
    warnOfUnused("on " + path + ": give it to `mallard run` too", "--set");
    for (String variable : ConfigFile.variables(System.getenv())) {
      String precedence =
          HttpOptions.flagOverriding(command(), variable)
              .map(flag ->
                  ": "
                      + flag
                      + " overrides it only for this command, and `mallard run` prefers it to ")
              .orElse(", and takes precedence over the options and ");
      warn(variable + " is set" + precedence + path);
    }
    String text = update.map(ConfigUpdate::text).orElse(files.config());
    return ConfigOptions.report(
        this,
        path,
        CheckCommand.withFolderWarning(
            ConfigFile.readDraft(path, text, System.getenv(), overrides)));
  }

  /**
   * Says whether {@code mallard reload} can apply the file's new text, or the node needs a restart.
   * It ignores {@code --set}, which does not reach the node.
   */
  private static String howToApply(Path path, String text) {
    Map<String, String> environment = System.getenv();
    if (ConfigFile.read(path, environment, Map.of()) instanceof ConfigResult.Valid before
        && ConfigFile.readDraft(path, text, environment, Map.of())
            instanceof ConfigResult.Valid after) {
      List<String> keys = before.fixed().changedIn(after.fixed());
      return keys.isEmpty()
          ? "`mallard reload` applies that to a running node."
          : "A running node needs a restart, because of " + String.join(", ", keys) + ".";
    }
    return "If the node is running, `mallard reload` says whether it needs a restart.";
  }

  private void save(InitOptions.NodeFiles files, Optional<ConfigUpdate> update) throws IOException {
    if (isSaved) {
      return;
    }
    NodeFolder folder = files.folder();
    files.copyChains();
    for (ChainDescriptor chain : files.chains()) {
      folder.updatePrivateRpc(chain);
    }
    if (update.isEmpty()) {
      SecretFile.write(folder.config(), files.config());
    } else {
      update.get().save();
    }
    NodeConfig _ = load(folder.config());
    isSaved = true;
  }

  /** Reads the saved configuration as {@code mallard run} does. */
  private NodeConfig load(Path path) throws IOException {
    return switch (ConfigOptions.read(path, overrides)) {
      case ConfigResult.Valid valid -> valid.config();
      case ConfigResult.Invalid invalid ->
          throw new IOException(path + ": " + invalid.errors().getFirst());
    };
  }

  private int verify(InitOptions.NodeFiles files, ValidatorContext context)
      throws IOException, InterruptedException {
    Path path = files.folder().config();
    List<Finding> checks =
        new SetupChecks(load(path), files.chains(), context.key(), dependencies, openChains())
            .afterJoining();
    show(checks);
    boolean isOk =
        checks.stream().noneMatch(Finding::fails) && !context.planner().hasUnrecordedLoss();
    if (checks.stream().anyMatch(row -> row.severity() == Severity.PENDING)) {
      say(
          "The node can start before `mallard connect` has finished. Once both have happened, repeat the pending checks with `mallard check --live`.");
    }
    say("");
    context.advice(context.membership().outlook()).forEach(this::say);
    say(context.describeBalance());
    Families.of(files.local()).traits().texts().keyWarning().ifPresent(this::say);
    say("Back up the bridge key's keystore and password.");
    say(
        "Tell the administrator of "
            + files.local().label()
            + " your bridge key: "
            + context.subject().toHex());
    say(
        isOk
            ? "Next: " + runCommand(path.normalize().toString())
            : "The key is registered, but a check failed. Fix it, and repeat this command.");
    return finish(new Document(isOk, true, context.subject(), path.toString(), checks));
  }

  private static String runCommand(String config) {
    String quoted = ShellWord.of(config);
    return config.equals("node.toml") ? "mallard run" : "mallard run --config " + quoted;
  }

  private int finish(Document document) {
    return json.render(Report.of(List.of(), document, document.ok()));
  }

  private void show(List<Finding> checks) {
    checks.forEach(row -> row.lines().forEach(this::say));
  }

  private void say(String line) {
    transactions.progressWriter().println(line);
  }
}
