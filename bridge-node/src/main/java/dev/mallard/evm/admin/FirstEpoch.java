package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isNonZero;

import dev.mallard.config.input.Amounts;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.stake.StakeModule;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Plans the start of a chain's first epoch, with all registered validators that the administrator
 * does not exclude. Registration is permissionless, so the administrator must review the
 * candidates.
 */
public final class FirstEpoch {
  private final WritableChain deployment;
  private final StakeRegistry registry;
  private final List<Candidate> candidates;

  /**
   * A validator that has registered for the first epoch.
   *
   * @param stake the bonded stake, in wei
   * @param endpoint the node's address; empty if the registered text is not a valid endpoint
   */
  public record Candidate(
      BridgeAddress key, BigInteger stake, Optional<Endpoint> endpoint, boolean isExcluded) {}

  private FirstEpoch(WritableChain deployment, List<Candidate> candidates) {
    this.deployment = deployment;
    this.registry = deployment.registry();
    this.candidates = List.copyOf(candidates);
  }

  /**
   * Reads the validators that have registered so far.
   *
   * @param excluded the bridge keys to exclude; keys that are not candidates are ignored
   */
  public static FirstEpoch read(WritableChain deployment, Set<BridgeAddress> excluded)
      throws IOException {
    List<Candidate> candidates = new ArrayList<>();
    if (!deployment.hasEpoch()) {
      for (Object waiting : callView(deployment.registry().candidates())) {
        var registered = (StakeRegistry.Validator) waiting;
        BridgeAddress key = BridgeAddress.fromHex(registered.bridgeKey);
        Optional<Endpoint> endpoint = Endpoint.parse(registered.endpoint);
        candidates.add(new Candidate(key, registered.stake, endpoint, excluded.contains(key)));
      }
      if (candidates.stream().allMatch(Candidate::isExcluded)) {
        throw new IOException(
            "chain " + deployment.id() + " has no validators yet: they must register first");
      }
    }
    FirstEpoch epoch = new FirstEpoch(deployment, candidates);
    if (!candidates.isEmpty() && deployment.version().has(STAKE_LIMITS)) {
      epoch.requireStakeFloor();
    }
    return epoch;
  }

  private void requireStakeFloor() throws IOException {
    BigInteger floor = callView(registry.stakeFloor());
    if (totalStake().compareTo(floor) < 0) {
      throw new IOException(
          ("the validators of chain " + chain() + " have a stake of " + Amounts.ofWei(totalStake()))
              + (", below its stake floor of " + Amounts.ofWei(floor))
              + ": they must bond more, or repeat `mallard deploy` with a lower --stake-floor");
    }
  }

  /**
   * Checks the bridge keys that the administrator wants to exclude from the first epoch. A mistyped
   * key would exclude no validator, so the unwanted one would join.
   *
   * @throws IOException if a key is already an active validator, or is registered on none of the
   *     chains although a first epoch is still to begin
   */
  public static void checkExcluded(List<WritableChain> deployments, Set<BridgeAddress> excluded)
      throws IOException {
    for (BridgeAddress key : excluded) {
      boolean isNeeded = false;
      boolean isKnown = false;
      for (WritableChain deployment : deployments) {
        if (callView(deployment.registry().isActive(key.toHex()))) {
          throw new IOException(
              "chain "
                  + deployment.id()
                  + " has begun its first epoch with "
                  + key.toHex()
                  + ": it can no longer be excluded");
        }
        isNeeded |= !deployment.hasEpoch();
        isKnown |= isNonZero(callView(deployment.registry().ownerOf(key.toHex())));
      }
      if (isNeeded && !isKnown) {
        throw new IOException(
            "no validator has registered "
                + key.toHex()
                + ", which is to be excluded: check the list of candidates");
      }
    }
  }

  /** Returns the chain's id. */
  public long chain() {
    return deployment.id().value();
  }

  /** Returns the registered validators; none if the first epoch has already begun. */
  public List<Candidate> candidates() {
    return candidates;
  }

  /** Returns the total stake of the candidates that are not excluded, in wei. */
  public BigInteger totalStake() {
    return included().stream().map(Candidate::stake).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private List<Candidate> included() {
    return candidates.stream().filter(candidate -> !candidate.isExcluded()).toList();
  }

  /**
   * Plans the start of the first epoch. The last step fails if the number of included candidates or
   * their total stake differs from what the administrator reviewed. The first step closes
   * registration for an hour, so that candidates cannot make a retry fail too by joining, leaving
   * or changing their stake.
   */
  public TransactionPlan plan() throws IOException {
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            "close registration for an hour",
            60_000,
            () -> !callView(registry.canClose()),
            deployment.transaction(registry, registry.closeRegistration())));
    for (Candidate candidate : candidates) {
      if (candidate.isExcluded()) {
        steps.add(planExclusion(candidate.key().toHex()));
      }
    }
    Optional<StakeModule> module = StakeModule.of(deployment.chain(), registry);
    if (module.isPresent() && !candidates.isEmpty()) {
      List<Step> refresh = module.get().planRefresh(deployment.wallet());
      steps.addAll(refresh);
      int batchSize = callView(registry.QUESTIONS_MAX()).intValueExact();
      for (int offset = 0; offset < candidates.size(); offset += batchSize) {
        steps.add(planNoteLosses(BigInteger.valueOf(offset), refresh));
      }
    }
    int count = included().size();
    steps.add(
        new Step(
            "begin the first epoch with " + ChainConnection.describeValidators(count),
            300_000 + 14_000L * count,
            deployment::hasEpoch,
            deployment.transaction(
                registry, registry.activate(BigInteger.valueOf(count), totalStake()))));
    return deployment.plan(steps);
  }

  /**
   * Returns the step that makes the StakeRegistry record which candidates now have less stake in
   * the staking module, for one batch of candidates from index {@code offset} on. Without it, stake
   * that moved from one candidate to another could be counted twice.
   *
   * @param refresh earlier steps that update the module, and so may reveal a decrease
   */
  private Step planNoteLosses(BigInteger offset, List<Step> refresh) {
    RemoteFunctionCall<TransactionReceipt> call = registry.noteLosses(offset);
    Step.Check isNothingLost = () -> deployment.wallet().revertReason(registry, call).isPresent();
    return new Step(
        "record stake decreases in the staking module",
        3_000_000,
        () -> refresh.isEmpty() && isNothingLost.holds(),
        deployment.transaction(registry, call).unlessPreempted(isNothingLost));
  }

  private Step planExclusion(String key) {
    return new Step(
        "exclude " + key,
        200_000,
        deployment::hasEpoch,
        deployment.transaction(registry, registry.leaveOut(key)));
  }
}
