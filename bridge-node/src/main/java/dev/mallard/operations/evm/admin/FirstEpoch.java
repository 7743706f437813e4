package dev.mallard.operations.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.Candidates.Candidate;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the start of a chain's first epoch, with all registered validators that the administrator
 * does not exclude. Registration is permissionless, so the administrator must review the
 * candidates.
 */
public final class FirstEpoch {
  /**
   * How long registration must stay closed after the last check, for the activation to be mined.
   */
  private static final BigInteger CLOSED_SECONDS_MIN = BigInteger.valueOf(600);

  private final WritableChain deployment;
  private final StakeRegistryReader reader;
  private final Candidates candidates;

  /** Prepares the first epoch with candidates that the administrator has reviewed. */
  public FirstEpoch(WritableChain deployment, Candidates candidates) {
    this.deployment = deployment;
    this.reader = deployment.registryReader();
    this.candidates = candidates;
  }

  /**
   * Reads the validators that have registered so far.
   *
   * @param excluded the bridge keys to exclude; keys that are not candidates are ignored
   */
  public static FirstEpoch read(WritableChain deployment, Set<BridgeAddress> excluded)
      throws IOException {
    return new FirstEpoch(deployment, readCandidates(deployment, excluded, Set.of()));
  }

  /**
   * Reads the candidates as {@link #read} does, without an account.
   *
   * @param admitted the only keys to include; empty for all
   */
  public static Candidates readCandidates(
      DeployedChain deployment, Set<BridgeAddress> excluded, Set<BridgeAddress> admitted)
      throws IOException {
    List<Candidate> candidates = new ArrayList<>();
    boolean hasEpoch = deployment.read(deployment.registryReader().epoch()).signum() > 0;
    if (!hasEpoch) {
      for (var listing : deployment.read(deployment.registryReader().listings())) {
        BridgeAddress key = listing.member().key();
        Optional<Endpoint> endpoint = Endpoint.parse(listing.endpoint());
        boolean isExcluded =
            excluded.contains(key) || (!admitted.isEmpty() && !admitted.contains(key));
        candidates.add(new Candidate(key, listing.member().stake(), endpoint, isExcluded));
      }
    }
    Candidates read = new Candidates(deployment.id(), stakeUnit(deployment), candidates);
    if (!hasEpoch) {
      read.requireStake(
          deployment.version().has(STAKE_LIMITS)
              ? deployment.read(deployment.registryReader().stakeFloor())
              : BigInteger.ZERO);
    }
    return read;
  }

  /** Returns the native token's unit, unless the validators' weights are not amounts of it. */
  private static Currency stakeUnit(DeployedChain deployment) throws IOException {
    Optional<StakeModule> module =
        StakeModule.of(ContractViews.latest(deployment.chain()), deployment.registryReader());
    return module.isEmpty() || module.get().source().kind().hasTokenWeights()
        ? deployment.currency()
        : Currency.EVM.withSymbol("(weight)");
  }

  /** Returns the registered validators; none if the first epoch has already begun. */
  public Candidates candidates() {
    return candidates;
  }

  /**
   * Plans the start of the first epoch. It closes registration for an hour, so that the candidates
   * cannot change. The last step fails if their keys or stakes differ from those that the
   * administrator reviewed.
   */
  public Plan plan() throws IOException {
    deployment
        .wallet()
        .requireSigner(
            "the first epoch's candidates must be checked just before `activate` is sent, and a Safe can execute it at any later time: begin the epoch while an externally owned account is the administrator");
    List<Step> steps = new ArrayList<>();
    steps.add(planClosing());
    for (Candidate candidate : candidates.all()) {
      if (candidate.isExcluded()) {
        steps.add(planExclusion(candidate.key().toHex()));
      }
    }
    Optional<StakeModule> module = StakeModule.of(deployment, reader);
    if (module.isPresent() && !candidates.all().isEmpty()) {
      List<Step> refresh = module.get().planRefresh(deployment.wallet());
      steps.addAll(refresh);
      int batchSize = Math.toIntExact(deployment.read(reader.questionsMax()));
      for (int offset = 0; offset < candidates.all().size(); offset += batchSize) {
        steps.add(planNoteLosses(BigInteger.valueOf(offset), refresh));
      }
    }
    steps.add(planActivation());
    return deployment.plan(steps);
  }

  /**
   * Returns the step that closes registration. If an earlier run has closed it, the step produces a
   * block first: on an idle chain, the newest block does not show whether the hour has passed.
   */
  private Step planClosing() throws IOException {
    Work close =
        deployment.transaction(deployment.registryCall(registry -> registry.closeRegistration()));
    if (deployment.read(reader.canClose())) {
      return new Step(
          "close registration for an hour", () -> !deployment.read(reader.canClose()), close);
    }
    Wallet admin = deployment.wallet();
    return new Step(
        "read the chain's time with an empty transfer, and close registration again if possible",
        deployment::hasEpoch,
        Work.inOrder(
            admin.payment(admin.address(), BigInteger.ZERO).costing(Step.Cost.UNKNOWN),
            close.unless(() -> !deployment.read(reader.canClose()))));
  }

  /**
   * Returns the step that begins the epoch with the reviewed candidates. The contract compares only
   * their number and total stake, so the step first compares each key and stake while registration
   * is closed. The transaction has no deadline and may be mined after registration reopens, so the
   * step also checks the resulting validator set.
   */
  private Step planActivation() {
    int count = candidates.included().size();
    String reviewed =
        candidates.included().stream()
            .map(one -> one.key().toHex() + "=" + one.stake())
            .collect(Collectors.joining(" "));
    // The chain cannot estimate this call's gas until the plan's earlier steps have run.
    Work activate =
        deployment
            .transaction(
                deployment.registryCall(registry ->
                    registry.activate(BigInteger.valueOf(count), candidates.totalStake())))
            .costing(Step.Cost.UNKNOWN)
            .then(_ -> requireBegunAsReviewed())
            .after(() -> {
              requireClosed();
              candidates.requireUnchanged(stakes(deployment.read(reader.candidates())));
            });
    return new Step(
            "begin the first epoch with " + Candidates.describe(count),
            300_000 + 14_000L * count,
            deployment::hasEpoch,
            activate)
        .labelled(labelPrefix(deployment) + reviewed)
        .permanent(PermanentEffects.FIRST_EPOCH);
  }

  /**
   * If an earlier run has recorded the transaction that began the first epoch, checks that the
   * epoch has the candidates that the administrator reviewed in that run.
   */
  public static void verifyRecorded(WritableChain deployment) throws IOException {
    String prefix = labelPrefix(deployment);
    Optional<TransactionRecord> activation = deployment.wallet().history().newest(prefix);
    if (activation.isEmpty() || !deployment.hasEpoch()) {
      return;
    }
    List<Candidate> reviewed =
        Stream.of(activation.get().label().substring(prefix.length()).split(" ", -1))
            .map(entry -> entry.split("=", -1))
            .map(pair ->
                new Candidate(
                    BridgeAddress.fromHex(pair[0]),
                    new BigInteger(pair[1]),
                    Optional.empty(),
                    /* isExcluded= */ false))
            .toList();
    new FirstEpoch(deployment, new Candidates(deployment.id(), stakeUnit(deployment), reviewed))
        .requireBegunAsReviewed();
  }

  private void requireBegunAsReviewed() throws IOException {
    var begun = stakes(deployment.read(reader.table(BigInteger.ONE)).members());
    try {
      candidates.requireUnchanged(
          begun,
          "The epoch has begun with the changed set: unless you trust it, deploy new contracts");
    } catch (Refusal changed) {
      // Deleting the record lets an administrator who trusts the changed set proceed by repeating
      // the command.
      deployment.wallet().history().forget(labelPrefix(deployment));
      throw changed;
    }
  }

  private static String labelPrefix(WritableChain deployment) {
    return "activate " + deployment.file().registry().toHex() + " with ";
  }

  private void requireClosed() throws IOException {
    BigInteger closedUntil = deployment.read(reader.closedUntil());
    BigInteger now = ChainTime.newest(deployment.chain());
    if (now.add(CLOSED_SECONDS_MIN).compareTo(closedUntil) > 0) {
      throw new Refusal(
          ("registration on " + deployment.file().label() + " is open or about to reopen, so the")
              + " candidates could still change. Repeat this command after "
              + ChainTime.instant(closedUntil.add(deployment.read(reader.closedSeconds())).max(now))
              + ", when it can be closed again");
    }
  }

  private static Map<BridgeAddress, BigInteger> stakes(List<ValidatorSet.Member> validators) {
    return validators.stream()
        .collect(
            Collectors.toMap(
                ValidatorSet.Member::key, ValidatorSet.Member::stake, BigInteger::add));
  }

  /**
   * Returns the step that makes the StakeRegistry record which candidates now have less stake in
   * the staking module, for one batch of candidates from index {@code offset} on. Without it, stake
   * that moved from one candidate to another could be counted twice.
   *
   * @param refresh earlier steps that update the module, and so may reveal a decrease
   */
  private Step planNoteLosses(BigInteger offset, List<Step> refresh) {
    EncodedCall call = deployment.registryCall(registry -> registry.noteLosses(offset));
    Step.Check isNothingLost = () -> deployment.wallet().revertReason(call).isPresent();
    return new Step(
        "record stake decreases in the staking module",
        3_000_000,
        () -> refresh.isEmpty() && isNothingLost.holds(),
        deployment.transaction(call).unlessPreempted(isNothingLost));
  }

  private Step planExclusion(String key) {
    return new Step(
        "exclude " + key,
        200_000,
        deployment::hasEpoch,
        deployment.transaction(deployment.registryCall(registry -> registry.leaveOut(key))));
  }
}
