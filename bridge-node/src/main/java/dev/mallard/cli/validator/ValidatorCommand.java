package dev.mallard.cli.validator;

import dev.mallard.cli.check.NodeDependencies;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.KeyLocation;
import dev.mallard.config.NodeConfig;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.RemoteKey;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard validator}: shows and changes the validator set of a running chain. */
@Command(
    name = "validator",
    description =
        "Join, leave or list a chain's validator set, rotate a bridge key, or claim fees.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "The validator set changes only between epochs; `mallard validator status` shows when.",
      "To change a membership, give the account that owns the bond as --key; it pays the gas."
    })
public final class ValidatorCommand extends CommandGroup {
  private final NodeDependencies dependencies;

  public ValidatorCommand(NodeDependencies dependencies) {
    this.dependencies = dependencies;
  }

  @Override
  public CommandLine withSubcommands() {
    return new CommandLine(this)
        .addSubcommand(new ValidatorSetupCommand(dependencies))
        .addSubcommand(new AuthorizeCommand())
        .addSubcommand(new ValidatorStatusCommand())
        .addSubcommand(new ValidatorFeesCommand());
  }

  @Command(
      name = "join",
      description = {
        "Bond stake and add this node to its chain's validator set.",
        "Where the chain's own stake counts, nothing is bonded, and --key is the validator's"
            + " operator account. On Sonic and QBFT chains it is the owner that `mallard validator"
            + " authorize` has named.",
        "Run it again to top up the bond to --bond, or to update the node's endpoint in the"
            + " registry.",
        "A validator that has left rejoins with it. On Algorand, once the epoch in which it left"
            + " has ended, it must first withdraw its bond."
      },
      mixinStandardHelpOptions = true,
      footer = {
        "",
        "New stake counts from the first epoch that begins after other validators have had",
        "time to react: hours later on most chains. The node must be running by then.",
        "Where new stake is capped, it bonds as much as the allowance covers, and shows when",
        "to repeat it."
      })
  int join(
      @Mixin ConfigOptions config,
      @Mixin JoinOptions join,
      @Mixin AuthorizationOptions authorization,
      @Mixin TransactionOptions options)
      throws IOException {
    return change(
        config,
        options,
        Optional.of(authorization),
        Optional.empty(),
        context -> List.of(join.plan(context, config.file(), this::println)));
  }

  @Command(
      name = "leave",
      description = "Remove this node from its chain's validator set at the end of the epoch.",
      mixinStandardHelpOptions = true,
      footer = {
        "",
        "The node must keep running for a while: `mallard validator status` shows when it may",
        "be stopped, and when the unbonding period ends. Then withdraw the bond.",
        "On Algorand, repeat this command once the node may be stopped: that shortens unbonding."
      })
  int leave(@Mixin ConfigOptions config, @Mixin TransactionOptions options) throws IOException {
    return change(
        config,
        options,
        Optional.empty(),
        Optional.empty(),
        context -> List.of(context.membership().planLeave(err()::println)));
  }

  @Command(
      name = "rotate-key",
      description = {
        "Move this node's membership and bond to another bridge key at the next epoch.",
        "Each key needs its own node, and both nodes run during the transition.",
        "Algorand has no key rotation: join with the new key, then leave with the old one."
      },
      mixinStandardHelpOptions = true,
      footer = {
        "",
        "First create the new node, on another port or on another machine:",
        "  mallard init --dir new --chain ... --remote ... --endpoint ... --rpc ...",
        "  mallard validator rotate-key --new-key new/bridge-key.json --fund 1 --key ...",
        "The old key validates until the epoch ends, and can get the bond slashed",
        "until its unbonding period ends; this command and status show the date."
      })
  int rotateKey(
      @Mixin ConfigOptions config,
      @Option(
              names = "--new-key",
              paramLabel = "FILE",
              converter = Converters.SecretPath.class,
              required = true,
              description =
                  "The new key's keystore. Its password is read from FILE with the extension"
                      + " .password, or prompted for. For a key at a remote signer, give the new node's node.toml.")
          Path keystore,
      @Option(
              names = "--old-key",
              paramLabel = "ADDRESS",
              converter = Converters.Address.class,
              description =
                  "The bridge key to replace, if you do not have its node (default: the key of"
                      + " --config).")
          Optional<BridgeAddress> oldKey,
      @Option(
              names = "--fund",
              paramLabel = "AMOUNT",
              converter = Converters.NativeAmount.class,
              defaultValue = "0",
              description =
                  "Top up the new key's account to this many native tokens. That account pays for"
                      + " deliveries (default: ${DEFAULT-VALUE}).")
          BigDecimal fund,
      @Option(names = "--unused-key", description = JoinOptions.UNUSED_KEY) boolean isUnused,
      @Mixin AuthorizationOptions authorization,
      @Mixin TransactionOptions options)
      throws IOException {
    AccountKey next = openNewKey(keystore);
    String account = next.evmAddress().toHex();
    return change(
        config,
        options,
        Optional.of(authorization),
        oldKey,
        context -> {
          Plan replacement =
              context.planner().planKeyRotation(next, options.executor().earlierRuns());
          if (fund.signum() == 0) {
            context.membership().requireFunded(next.evmAddress());
          }
          context.requireUnused(next.evmAddress(), isUnused);
          Plan funding =
              context.planner().planFunding(next.evmAddress(), context.toUnits("--fund", fund));
          // Fund the new key only once. Its first heartbeat transaction spends some of the funds,
          // which a repeated run must not top up.
          return List.of(options.executor().once(funding, List.of("fund " + account)), replacement);
        },
        "From the next epoch on " + account + " validates in its place. Start that key's node now.",
        "If it has a different endpoint: mallard validator join --config NEW/node.toml",
        (oldKey.isPresent() ? "If you have the old key, keep it" : "Keep the old key")
            + ": fees that it has earned are paid to its account (`mallard validator fees`).");
  }

  @Command(
      name = "withdraw",
      description =
          "Withdraw this node's bond after it has left and the unbonding period has ended.",
      mixinStandardHelpOptions = true)
  int withdraw(@Mixin ConfigOptions config, @Mixin TransactionOptions options) throws IOException {
    return change(
        config,
        options,
        Optional.empty(),
        Optional.empty(),
        context -> List.of(context.membership().planWithdrawal()));
  }

  /** Plans the transactions of a subcommand. */
  @FunctionalInterface
  private interface Change {
    List<Plan> plans(ValidatorContext context) throws IOException;
  }

  /**
   * Executes the transactions that {@code change} plans, such as joining or leaving the validator
   * set, and returns the exit code. On success it prints advice for the node's operator.
   *
   * @param otherKey the bridge key whose membership changes, if it is not the node's own
   * @param extraLines additional lines to print after a successful change
   */
  private int change(
      ConfigOptions config,
      TransactionOptions options,
      Optional<AuthorizationOptions> authorization,
      Optional<BridgeAddress> otherKey,
      Change change,
      String... extraLines)
      throws IOException {
    authorization.ifPresent(AuthorizationOptions::validate);
    Optional<NodeConfig> read = config.load();
    if (read.isEmpty()) {
      return ExitCode.CONFIG;
    }
    NodeConfig node = read.get();
    ValidatorContext.requireFeatures(command(), Families.require(node.chain()));
    BridgeSigner key = node.identity().key().open(SignatureSchemes.fastest());
    Deployment chain =
        NodeChain.requireLocal(node.chain(), ConfiguredChains.read(node)).open(openChains());
    BridgeAddress subject = otherKey.orElse(key.address());
    RegistryPlanner planner =
        ValidatorContext.plannerOf(chain, options.openAccount())
            .registry(
                subject, authorization.isPresent() ? authorization.get().read() : Optional.empty());
    ValidatorContext context = new ValidatorContext(command(), node, chain, planner, subject, key);
    Execution result = options.executor().execute(change.plans(context));
    if (result.isDone()) {
      EpochOutlook outlook = context.membership().outlook();
      context.advice(outlook).forEach(this::println);
      EpochOutlook.Member member = outlook.member(subject).orElseThrow();
      if (member.isListed()) {
        println(context.describeBalance());
        if (!member.isActive() || !member.hasRecentHeartbeat()) {
          println("Next: mallard check --live, until only peer checks fail; then mallard run");
        }
      }
      println(extraLines);
    }
    return ExitCode.of(result);
  }

  /**
   * Opens the new bridge key from a keystore, or from the new node's configuration file.
   * Environment variables are ignored, because they configure the old node.
   */
  private static AccountKey openNewKey(Path file) throws IOException {
    if (!file.toString().endsWith(".toml")) {
      return TransactionOptions.open(Terminal.ofProcess(), file, null);
    }
    if (!(ConfigFile.read(file, Map.of(), Map.of()) instanceof ConfigResult.Valid valid)) {
      throw new IOException(
          "--new-key is not a valid configuration: see `mallard check --config " + file + "`");
    }
    return switch (valid.config().identity().key()) {
      case KeyLocation.Keystore stored ->
          TransactionOptions.open(Terminal.ofProcess(), stored.file(), stored.passwordFile());
      case KeyLocation.Signer remote ->
          remote.open(SignatureSchemes.fastest(), RemoteKey.DEFAULT_TIMEOUT);
    };
  }
}
