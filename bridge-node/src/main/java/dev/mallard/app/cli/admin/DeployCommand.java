package dev.mallard.app.cli.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.Preflight;
import dev.mallard.app.cli.ProfileOptions;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Urls;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.deploy.ContractDeployment;
import dev.mallard.evm.deploy.DeployedSettings;
import dev.mallard.evm.deploy.RegistryRules;
import dev.mallard.evm.deploy.Safeguards;
import dev.mallard.evm.gateway.GatewayContract;
import dev.mallard.evm.stake.Source;
import dev.mallard.evm.stake.SourceTrial;
import dev.mallard.family.chain.PrivateRpcFile;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code mallard deploy} command, which deploys the bridge contracts on a chain and writes its
 * chain file.
 */
@Command(
    name = "deploy",
    description =
        "Deploy Mallard's contracts and an ERC-7786 gateway on a chain, and record their"
            + " addresses.",
    footer = {
      "",
      "The paying account becomes the administrator: it registers the other chain and sets prices.",
      "It can replace a remote validator set after the notice period.",
      "If interrupted, repeat the command to resume."
    })
public final class DeployCommand extends BaseCommand {
  private static final BigDecimal DAYS_MAX = BigDecimal.valueOf(365);

  /**
   * The highest value, in whole native tokens, of {@code --bond-min} and {@code --stake-floor}. It
   * is just under 2^96 wei, because the StakeRegistry stores a stake in 96 bits.
   */
  private static final BigDecimal STAKE_MAX = BigDecimal.valueOf(79_000_000_000L);

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      required = true,
      description =
          "The JSON-RPC URL of a node of the chain. A password, path or query in it is kept out of"
              + " the chain file and stored in a private .rpc file beside it.")
  private URI rpc = URI.create("");

  @Option(
      names = "--out",
      paramLabel = "FILE",
      required = true,
      description = "The public chain file to write, for example a.toml.")
  private Path file = Path.of("");

  @Option(
      names = "--token",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "An ERC-20 token to bridge in addition to the native token. Repeatable.")
  private List<BridgeAddress> tokens = List.of();

  @Option(
      names = "--guardian",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "The account that may pause the bridge for a limited time (default: the administrator).")
  private @Nullable BridgeAddress guardian;

  @Option(
      names = "--bond-min",
      paramLabel = "AMOUNT",
      converter = Converters.NativeAmount.class,
      description = "Minimum stake of a validator (default: ${DEFAULT-VALUE}).")
  private BigDecimal bondMin = BigDecimal.ONE;

  @Mixin private StakeOptions stake = new StakeOptions();

  @Option(
      names = "--admission",
      paramLabel = "WHO",
      description =
          "Who may join after the first epoch has begun: 'open' to any account (default), or only"
              + " owners that the administrator or the 'council' admits.")
  private Admission admission = Admission.OPEN;

  @Option(
      names = "--notice-days",
      paramLabel = "DAYS",
      converter = Converters.Decimal.class,
      description =
          "Time between announcing and replacing a remote validator set (default: 30). Shorter"
              + " periods are for test networks only.")
  private BigDecimal noticeDays = BigDecimal.valueOf(Safeguards.DEFAULT.notice().toDays());

  @Option(
      names = "--stake-floor",
      paramLabel = "AMOUNT",
      converter = Converters.NativeAmount.class,
      description = "Minimum total stake of an epoch (default: half of the first epoch's).")
  private BigDecimal stakeFloor = BigDecimal.ZERO;

  @Option(
      names = "--growth-days",
      paramLabel = "DAYS",
      converter = Converters.Decimal.class,
      description =
          "Period in which new bonds may increase the stake by at most 10 percent (default: 7). A"
              + " shorter period, or 0 for no cap, is for test networks only.")
  private @Nullable BigDecimal growthDays;

  /** The policy for admitting new validators after the first epoch has begun. */
  private enum Admission {
    OPEN,
    COUNCIL;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private ListingOptions listing = new ListingOptions();
  @Mixin private ProfileOptions profile = new ProfileOptions();

  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    stake.validate();
    BigInteger stakeMin = stakeMin();
    Safeguards safeguards = safeguards();
    Optional<ChainFile> existing =
        Files.exists(file) ? Optional.of(ChainFile.read(file)) : Optional.empty();
    ChainProfile overrides =
        profile.applyTo(existing.map(ChainFile::profile).orElse(ChainProfile.NONE));
    try (ChainClient chain = ChainClient.connect(rpc, overrides)) {
      Preflight.require(chain, out());
      println("Profile: " + chain.profile().toToml().strip().replace("\n", ", "));
      Wallet admin = Wallet.open(chain, options.open());
      ChainFile plan = plan(chain, admin, existing, overrides);
      WritableChain here = new WritableChain(plan, chain, admin);
      Optional<Source> source = stake.source(admin);
      boolean hasRegistry = here.isDeployed(here.registry());
      boolean isUnbound = !hasRegistry || isAdapterMissing(here, source);
      if (isUnbound) {
        stake.test(source, here, stakeMin);
      }
      RegistryRules rules = stake.rules(source, stakeMin, hasRegistry);
      if (isUnbound && source.isPresent()) {
        SourceTrial.warnings(
                source.get(), plan.registry(), rules.weightMax(), safeguards.stakeFloor())
            .forEach(this::warn);
      }
      ContractDeployment deployment =
          new ContractDeployment(
              here,
              guardian == null ? admin.address() : guardian.toHex(),
              rules,
              safeguards,
              source);
      requireUnchangedSettings(new DeployedSettings(here), rules, source);
      deployment.describePermanent().forEach(line -> println("Permanent: " + line + "."));
      deployment.describeSafeguards().forEach(line -> println("Safeguard: " + line + "."));
      List<Step> steps = new ArrayList<>(deployment.transactionPlan().steps());
      steps.addAll(gateway(here));
      save(plan, existing);
      TransactionOptions.Result end = options.execute(admin.plan(steps));
      if (end.isDone()) {
        println(
            "The contracts are on chain " + plan.id() + "; " + file + " lists their addresses.");
        println("Next: give " + file + " to the chain's validators, for `mallard init`.");
      }
      return end.exitCode();
    }
  }

  /**
   * Returns the step that deploys the ERC-7786 gateway. It must run after the other deployment
   * steps, because it reads the deployed Outbox.
   *
   * <p>Returns no step if the chain file names a gateway that is already deployed, or if the first
   * epoch has begun. In the latter case nodes may already be running, and those of releases before
   * 0.2.0 would reject a chain file with a {@code gateway} entry.
   */
  private List<Step> gateway(WritableChain end) throws IOException {
    ChainClient chain = end.chain();
    Optional<BridgeAddress> named = end.file().gateway();
    if (named.isPresent() && chain.hasCode(named.get().toHex())) {
      return List.of();
    }
    if (chain.hasCode(end.file().registry().toHex()) && end.hasEpoch()) {
      println(
          "This bridge has no ERC-7786 gateway; `mallard gateway deploy " + file + "` adds one.");
      return List.of();
    }
    println("Permanent: " + GatewayContract.describePermanent(end) + ".");
    return List.of(GatewayContract.installStep(end, installed -> installed.write(file)));
  }

  private Safeguards safeguards() {
    require(growthDays == null || stake.usesBonds(), "--growth-days requires --stake bonds");
    require(
        stakeFloor.compareTo(STAKE_MAX) <= 0,
        "--stake-floor " + stakeFloor + " is not between 0 and " + STAKE_MAX);
    return new Safeguards(
        days("--notice-days", noticeDays),
        Amounts.toWei(stakeFloor),
        growthDays == null ? Safeguards.DEFAULT.growth() : days("--growth-days", growthDays),
        admission == Admission.COUNCIL);
  }

  private Duration days(String option, BigDecimal days) {
    require(
        days.signum() >= 0 && days.compareTo(DAYS_MAX) <= 0,
        option + " " + days + " is not between 0 and " + DAYS_MAX);
    return Duration.ofSeconds(
        (long) Math.ceil(days.doubleValue() * Duration.ofDays(1).toSeconds()));
  }

  private BigInteger stakeMin() {
    require(
        bondMin.signum() > 0 && bondMin.compareTo(STAKE_MAX) <= 0,
        "--bond-min " + bondMin + " must be greater than 0 and at most " + STAKE_MAX);
    return Amounts.toWei(bondMin);
  }

  /** Returns whether this run resumes one that deployed the StakeRegistry but not its adapter. */
  private static boolean isAdapterMissing(DeployedChain here, Optional<Source> source)
      throws IOException {
    return source.isPresent() && !here.chain().hasCode(callView(here.registry().stakeModule()));
  }

  /** Fails if an option contradicts a setting that an earlier run has already deployed. */
  private void requireUnchangedSettings(
      DeployedSettings deployed, RegistryRules rules, Optional<Source> source) throws IOException {
    if (guardian != null) {
      deployed.requireGuardian(guardian);
    }
    if (isGiven("--bond-min")) {
      deployed.requireBondMin(rules.bondMin());
    }
    stake.requireUnchanged(deployed, rules, source);
  }

  /**
   * Writes the chain file, unless it is unchanged or this is a dry run. This happens before the
   * first transaction, so that an interrupted run can resume from the file.
   */
  private void save(ChainFile plan, Optional<ChainFile> existing) throws IOException {
    if (!plan.rpc().equals(plan.publicRpc())) {
      println(
          file
              + " names the RPC "
              + plan.publicRpc()
              + "; --public-rpc sets another. Commands here use the private URL in "
              + PrivateRpcFile.beside(file).path()
              + ".");
    }
    if (existing.isPresent() && !existing.get().tokens().equals(plan.tokens())) {
      println(
          file
              + " lists more tokens now: `mallard connect` registers them, or `mallard token add`"
              + " after the hand-over.");
    }
    if (!options.isDryRun() && !existing.equals(Optional.of(plan))) {
      plan.write(file);
    }
  }

  private ChainFile plan(
      ChainClient chain, Wallet admin, Optional<ChainFile> existing, ChainProfile overrides)
      throws IOException {
    if (existing.isPresent() && existing.get().id().value() != chain.chainId()) {
      throw new IOException(
          file
              + " describes chain "
              + existing.get().id()
              + ", and "
              + HttpEndpoint.name(rpc)
              + " serves "
              + chain.chainId()
              + ": name another file");
    }
    ChainFile planned =
        existing.isPresent()
            ? existing.get()
            : ContractDeployment.predictChainFile(chain, rpc, admin, List.of());
    if (ContractDeployment.isAbandoned(new WritableChain(planned, chain, admin))) {
      println(
          "An earlier release left its contracts unfinished. They hold nothing, so the deployment"
              + " restarts at new addresses.");
      planned =
          ContractDeployment.predictChainFile(chain, rpc, admin, planned.tokens())
              .with(planned.listing());
    }
    boolean isPrivate =
        listing.listing().publicRpc().isPresent() || !rpc.equals(Urls.withoutSecrets(rpc));
    ChainFile withRpc = isPrivate ? planned.withPrivateRpc(rpc) : planned;
    return withRpc
        .with(listing.listing().over(withRpc.listing()))
        .withTokens(tokens)
        .with(chain.probe().toRecord().overriddenBy(overrides));
  }
}
