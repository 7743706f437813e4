package dev.mallard.cli.admin;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.ProfileOptions;
import dev.mallard.cli.common.RpcTokenOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.FamilyDetection;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainFileReader;
import dev.mallard.operations.family.chain.ChainFileUrl;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.family.model.deploy.DeployDraft;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
        "Deploy Mallard's contracts, on EVM chains with an ERC-7786 gateway, and record their addresses.",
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

  /** The largest integer that JavaScript clients read exactly from JSON. */
  private static final long CHAIN_ID_MAX = (1L << 53) - 1;

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      required = true,
      description =
          "The URL of a node of the chain: EVM JSON-RPC, or algod's REST API. A password, path or"
              + " query in it is kept out of the chain file and stored in a private .rpc file"
              + " beside it.")
  private URI rpc = URI.create("");

  @Mixin private RpcTokenOption token = new RpcTokenOption();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      required = true,
      description = "The public chain file to write, for example a.toml.")
  private Path file = Path.of("");

  @Option(
      names = "--publish",
      paramLabel = "FOLDER",
      description =
          "A web server's folder, into which to copy the finished chain file. It must hold neither --out nor --key.")
  private @Nullable Path webRoot;

  @Option(
      names = "--chain-id",
      paramLabel = "N",
      description =
          "Required on Algorand: the permanent id by which other chains know this network. Choose"
              + " one that no EVM chain and no other Algorand network has.")
  private @Nullable Long chainId;

  @Option(
      names = "--window-rounds",
      paramLabel = "N",
      description =
          "On Algorand: the rounds in which an accepted message must execute, or else it fails"
              + " (default: 300; at most 1550). Fewer than 110 are for test networks only.")
  private @Nullable Long windowRounds;

  @Option(
      names = "--token",
      paramLabel = "ADDRESS",
      converter = TokenArgument.Converter.class,
      description =
          "An ERC-20 token, or on Algorand an asset ID, to bridge in addition to the native token. Repeatable.")
  private List<TokenArgument> tokens = List.of();

  @Option(
      names = "--guardian",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "The account that may pause the bridge for a limited time (default: the administrator).")
  private @Nullable AccountAddress guardian;

  @Option(
      names = "--bond-min",
      paramLabel = "AMOUNT",
      converter = Converters.NativeAmount.class,
      description = "Minimum stake of a validator (default: ${DEFAULT-VALUE}).")
  private BigDecimal bondMin = DefaultRules.BOND_MIN;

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
  private @Nullable BigDecimal noticeDays;

  @Option(
      names = "--stake-floor",
      paramLabel = "AMOUNT",
      converter = Converters.NativeAmount.class,
      description =
          "Initial minimum of an epoch's total stake (default, or 0: half of the first epoch's). It"
              + " rises as the stake grows, and never falls.")
  private BigDecimal stakeFloor = BigDecimal.ZERO;

  @Option(
      names = "--growth-days",
      paramLabel = "DAYS",
      converter = Converters.Decimal.class,
      description =
          "Days in which the allowance for new bonds, 10 percent of the current stake, refills"
              + " (default: 7). A shorter period, or 0 for no cap, is for test networks only. It"
              + " does not apply to --stake chain.")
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
    DeployRequest request = request();
    Feedback feedback = new Feedback(this::println, this::warn, this::usageError);
    FamilyDetection detection = new FamilyDetection(this::isGiven);
    FamilyDetection.Found<DeployRequest> found =
        detection.detect(
            request.rpc(),
            network -> {
              network.validate(request, feedback);
              return request;
            });
    try (Network network = found.network()) {
      detection.requireSupportedOptions(found.family(), this::usageError);
      requireSameFamily(found.family(), request.existing());

      return deploy(
          network.planDeployment(
              request, options::openAccount, options.executor().earlierRuns(), feedback),
          request);
    }
  }

  private int deploy(DeployDraft draft, DeployRequest request) throws IOException {

    Publication publication = new Publication(request, draft, Optional.ofNullable(webRoot));
    publication.requireSafeWebRoot(options.keystore());
    ChainNames.learn(draft.chain(), request.listing());
    draft.permanent().forEach(line -> println("Permanent: " + line + "."));
    draft.safeguards().forEach(line -> println("Safeguard: " + line + "."));
    draft.notes().forEach(this::println);
    println(publication.describeRpc());
    publication.privateRpcNote().ifPresent(this::println);
    publication.listingNote().ifPresent(this::println);
    boolean mayHoldSecret = ChainFileReader.mayHoldSecret(file);
    if (mayHoldSecret) {
      warn(
          ("the RPC URL in " + file + " has a password, path or query, so this command rewrites")
              + " the file. If you have shared it, replace any password or access key in that URL");
    }
    // The file is written before the first transaction, so that an interrupted run can resume.
    if (!options.isDryRun()
        && draft.file().isPresent()
        && (mayHoldSecret || !draft.file().equals(request.existing()))) {
      Optional<Fingerprint> before =
          request.existing().isPresent() ? Optional.of(Fingerprint.of(file)) : Optional.empty();
      draft.file().get().write(file);
      if (before.isPresent() && !before.get().equals(Fingerprint.of(file))) {
        println(
            "Note: "
                + file
                + " has changed, so URLs with its earlier fingerprint no longer match it.");
      }
    }
    Execution end = options.executor().execute(draft.plan());
    if (end.isDone()) {
      println(
          "The contracts are on "
              + draft
                  .file()
                  .map(ChainDescriptor::listing)
                  .orElse(request.listing())
                  .label(draft.chain())
              + "; "
              + file
              + " lists their addresses.");
      // Skip this in a dry run, which has not written the chain file that would be published.
      if (!options.isDryRun()) {
        publication.publish();
        publication.describeSharing().forEach(this::println);
      }
    }
    return ExitCode.of(end);
  }

  private void requireSameFamily(Family family, Optional<ChainDescriptor> existing)
      throws IOException {
    for (TokenArgument listed : tokens) {
      require(
          listed.suits(family),
          "--token "
              + listed.text()
              + " is not a token of the family "
              + family.traits().name()
              + ": give an address on an EVM chain, and an asset ID on Algorand");
    }
    if (guardian != null) {
      guardian.requireFamily(
          family.traits().name(), message -> usageError("--guardian " + message));
    }
    if (existing.isPresent() && !existing.get().family().equals(family.traits().name())) {
      throw new IOException(
          (file + " describes chain " + existing.get().id())
              + (" of the family " + existing.get().family())
              + (", and " + HttpEndpoint.name(rpc) + " serves the family " + family.traits().name())
              + ": name another file");
    }
  }

  private DeployRequest request() throws IOException {
    stake.validate();
    DeployRequest.Rules rules = rules();
    require(
        chainId == null || (chainId > 0 && chainId <= CHAIN_ID_MAX),
        "--chain-id " + chainId + " is not between 1 and " + CHAIN_ID_MAX);
    require(
        Files.exists(file)
            || ChainFileUrl.isLoopback(rpc)
            || listing.listing().publicRpc().isPresent(),
        "give --public-rpc URL, the RPC that the chain file publishes. It may equal --rpc if that is public");
    return new DeployRequest(
        token.applyTo(rpc),
        file,
        Files.exists(file) ? Optional.of(Families.read(file)) : Optional.empty(),
        Optional.ofNullable(chainId).map(RsmId::new),
        listing.listing(),
        profile.settings(),
        tokens.stream().map(TokenArgument::address).toList(),
        stake.choice(),
        rules);
  }

  private DeployRequest.Rules rules() {
    require(
        bondMin.signum() > 0 && bondMin.compareTo(STAKE_MAX) <= 0,
        "--bond-min " + bondMin + " must be greater than 0 and at most " + STAKE_MAX);
    require(
        growthDays == null || stake.choice().usesBonds(), "--growth-days requires --stake bonds");
    require(
        stakeFloor.compareTo(STAKE_MAX) <= 0,
        "--stake-floor " + stakeFloor + " is not between 0 and " + STAKE_MAX);
    return new DeployRequest.Rules(
        Optional.ofNullable(guardian).map(AccountAddress::text),
        ifGiven("--bond-min", bondMin),
        ifGiven("--stake-floor", stakeFloor),
        Optional.ofNullable(noticeDays).map(days -> days("--notice-days", days)),
        Optional.ofNullable(growthDays).map(days -> days("--growth-days", days)),
        admission == Admission.COUNCIL,
        Optional.ofNullable(windowRounds));
  }

  private Optional<BigDecimal> ifGiven(String option, BigDecimal value) {
    return isGiven(option) ? Optional.of(value) : Optional.empty();
  }

  private Duration days(String option, BigDecimal days) {
    require(
        days.signum() >= 0 && days.compareTo(DAYS_MAX) <= 0,
        option + " " + days + " is not between 0 and " + DAYS_MAX);
    return Duration.ofSeconds(
        (long) Math.ceil(days.doubleValue() * Duration.ofDays(1).toSeconds()));
  }
}
