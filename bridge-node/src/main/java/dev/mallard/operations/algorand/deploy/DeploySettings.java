package dev.mallard.operations.algorand.deploy;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;

import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.algorand.client.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the applications' parameters from a deployment's options, and describes them. */
public final class DeploySettings {
  /**
   * The default window, the rounds in which an accepted entry must be executed: about 14 minutes on
   * the public networks. Two windows, plus the extra rounds that a full Inbox grants, fit into the
   * 1,000 blocks that every algod keeps.
   */
  public static final long WINDOW_ROUNDS = 300;

  /**
   * The fewest rounds for executing an accepted entry that are safe in production. With fewer,
   * nodes may not work off a backlog in time.
   */
  public static final long WINDOW_ROUNDS_SAFE = 110;

  private static final long WINDOW_ROUNDS_MAX = 1_550;

  private DeploySettings() {}

  /** Returns the production settings. */
  public static AppSettings defaults(RsmId chain, Address guardian) {
    return new AppSettings(
        chain, guardian, DefaultRules.NOTICE.toSeconds(), WINDOW_ROUNDS, defaultRules());
  }

  private static RegistryRules defaultRules() {
    return new RegistryRules(
        microAlgos(DefaultRules.BOND_MIN),
        DefaultRules.VALIDATORS_MAX,
        DefaultRules.EPOCH_MIN.toSeconds(),
        DefaultRules.EPOCH_MAX.toSeconds(),
        DefaultRules.TRUSTING_PERIOD.toSeconds(),
        DefaultRules.EVIDENCE_PERIOD.toSeconds(),
        DefaultRules.GROWTH.toSeconds(),
        /* stakeFloor= */ 0);
  }

  /** Throws a usage error for an option that the applications cannot honour. */
  static void validate(DeployRequest request, Feedback feedback) {
    DeployRequest.Rules rules = request.rules();
    feedback.require(
        request.chain().isPresent() || request.existing().isPresent(),
        "an Algorand network has no chain id: give --chain-id with a number that no other chain has");
    feedback.require(
        request.stake().usesBonds(),
        "--stake: Algorand does not lock online stake, so only 'bonds' is supported");
    feedback.require(
        !rules.needsAdmission(),
        "--admission: Algorand has no council, so only 'open' is supported");
    request.stake().requireEpochWithin(DefaultRules.EPOCH_MAX, feedback);
    long window = rules.windowRounds().orElse(WINDOW_ROUNDS);
    feedback.require(
        window > 0 && window <= WINDOW_ROUNDS_MAX,
        "--window-rounds " + window + " is not between 1 and " + WINDOW_ROUNDS_MAX);
    rules.bondMin().ifPresent(amount -> validateAmount("--bond-min", amount, feedback));
    rules.stakeFloor().ifPresent(amount -> validateAmount("--stake-floor", amount, feedback));
  }

  private static void validateAmount(String option, BigDecimal amount, Feedback feedback) {
    String given = option + " " + amount.toPlainString();
    try {
      feedback.require(
          microAlgos(amount) <= AlgorandAccounts.SUPPLY,
          given + " is more than the supply of ALGO");
    } catch (IllegalArgumentException invalid) {
      throw feedback.usageError(given + ": " + invalid.getMessage());
    }
  }

  /** Returns {@code base}, overridden by the options that a validated request gives. */
  static AppSettings apply(DeployRequest request, AppSettings base) {
    DeployRequest.Rules given = request.rules();
    RegistryRules rules = base.rules();
    return new AppSettings(
        request.chain().orElse(base.chain()),
        given.guardian().map(Address::parse).orElse(base.guardian()),
        given.notice().map(Duration::toSeconds).orElse(base.noticeSeconds()),
        given.windowRounds().orElse(base.windowRounds()),
        new RegistryRules(
            given.bondMin().map(DeploySettings::microAlgos).orElse(rules.bondMin()),
            rules.validatorsMax(),
            request.stake().epochMin().map(Duration::toSeconds).orElse(rules.epochSecondsMin()),
            rules.epochSecondsMax(),
            rules.tableSeconds(),
            rules.evidenceSeconds(),
            given.growth().map(Duration::toSeconds).orElse(rules.growthSeconds()),
            given.stakeFloor().map(DeploySettings::microAlgos).orElse(rules.stakeFloor())));
  }

  /** Fails if the wanted settings differ from the deployed ones, and names the deployed values. */
  static void requireUnchanged(AppSettings deployed, AppSettings wanted) throws IOException {
    if (!deployed.equals(wanted)) {
      List<String> differences = new ArrayList<>(describe(deployed));
      differences.removeAll(describe(wanted));
      throw new IOException(
          ("the applications have other settings (" + String.join("; ", differences) + ")")
              + ": leave the option out, or deploy again with another file");
    }
  }

  private static List<String> describe(AppSettings settings) {
    return Stream.of(
            List.of("the guardian is " + settings.guardian()),
            describePermanent(settings),
            describeSafeguards(settings))
        .flatMap(List::stream)
        .toList();
  }

  static List<String> describePermanent(AppSettings settings) {
    RegistryRules rules = settings.rules();
    return List.of(
        "the chain id is " + settings.chain() + ", which no other network may use",
        RuleText.validators(true, algo(rules.bondMin()), rules.validatorsMax()),
        RuleText.epochs(
            Duration.ofSeconds(rules.epochSecondsMin()),
            Duration.ofSeconds(rules.epochSecondsMax())),
        RuleText.trust(
            true,
            Duration.ofSeconds(rules.tableSeconds()),
            Duration.ofSeconds(rules.evidenceSeconds())),
        ("an accepted message fails unless it executes within "
                + settings.windowRounds()
                + " rounds")
            + (settings.windowRounds() < WINDOW_ROUNDS_SAFE ? RuleText.TESTS_ONLY : ""));
  }

  static List<String> describeSafeguards(AppSettings settings) {
    long floor = settings.rules().stakeFloor();
    return List.of(
        RuleText.notice(Duration.ofSeconds(settings.noticeSeconds())),
        RuleText.growth(Duration.ofSeconds(settings.rules().growthSeconds()))
            + "; "
            + RuleText.membership(
                floor == 0 ? Optional.empty() : Optional.of("a stake of " + algo(floor)), false));
  }

  private static long microAlgos(BigDecimal amount) {
    return Amounts.units(amount, AlgorandChain.ALGO.decimals()).longValueExact();
  }
}
