package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isNonZero;

import dev.mallard.config.Amounts;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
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
  private final ChainEnd end;
  private final StakeRegistry registry;
  private final List<Candidate> candidates;

  /**
   * A validator that has registered for the first epoch.
   *
   * @param stake the bonded stake, in wei
   * @param endpoint the node's address; empty if the registered text is not a valid endpoint
   */
  public record Candidate(
      BridgeAddress key, BigInteger stake, Optional<Endpoint> endpoint, boolean isLeftOut) {}

  private FirstEpoch(ChainEnd end, List<Candidate> candidates) {
    this.end = end;
    this.registry = end.registry();
    this.candidates = List.copyOf(candidates);
  }

  /**
   * Reads the validators that have registered so far.
   *
   * @param leftOut the bridge keys to exclude; keys that are not candidates are ignored
   */
  public static FirstEpoch look(ChainEnd end, Set<BridgeAddress> leftOut) throws IOException {
    List<Candidate> candidates = new ArrayList<>();
    if (!end.hasEpoch()) {
      for (Object waiting : ask(end.registry().candidates())) {
        var registered = (StakeRegistry.Validator) waiting;
        BridgeAddress key = BridgeAddress.fromHex(registered.bridgeKey);
        Optional<Endpoint> endpoint = Endpoint.parse(registered.endpoint);
        candidates.add(new Candidate(key, registered.stake, endpoint, leftOut.contains(key)));
      }
      if (candidates.stream().allMatch(Candidate::isLeftOut)) {
        throw new IOException("chain " + end.id() + " has no validators yet: they register first");
      }
    }
    FirstEpoch epoch = new FirstEpoch(end, candidates);
    if (!candidates.isEmpty() && end.version().has(STAKE_LIMITS)) {
      epoch.requireFloor();
    }
    return epoch;
  }

  private void requireFloor() throws IOException {
    BigInteger floor = ask(registry.stakeFloor());
    if (total().compareTo(floor) < 0) {
      throw new IOException(
          ("the validators of chain " + chain() + " have a stake of " + Amounts.ofWei(total()))
              + (", below its floor of " + Amounts.ofWei(floor))
              + ": they bond more, or `mallard deploy` is repeated with a lower --stake-floor");
    }
  }

  /**
   * Checks the keys to exclude for typing errors, because a wrong key would admit the validator
   * that was meant.
   *
   * @throws IOException if a key is not registered on any of the chains, or is already an active
   *     validator
   */
  public static void checkLeftOut(List<ChainEnd> ends, Set<BridgeAddress> leftOut)
      throws IOException {
    for (BridgeAddress key : leftOut) {
      boolean isNeeded = false;
      boolean isKnown = false;
      for (ChainEnd end : ends) {
        if (ask(end.registry().isActive(key.toHex()))) {
          throw new IOException(
              "chain "
                  + end.id()
                  + " has begun its first epoch with "
                  + key.toHex()
                  + ": it can't be left out any more");
        }
        isNeeded |= !end.hasEpoch();
        isKnown |= isNonZero(ask(end.registry().ownerOf(key.toHex())));
      }
      if (isNeeded && !isKnown) {
        throw new IOException(
            "no validator has registered "
                + key.toHex()
                + ", which is to be left out: look at the list");
      }
    }
  }

  /** Returns the chain's id. */
  public long chain() {
    return end.id().value();
  }

  /** Returns the registered validators; none if the first epoch has already begun. */
  public List<Candidate> candidates() {
    return candidates;
  }

  /** Returns the total stake of the candidates that are not excluded, in wei. */
  public BigInteger total() {
    return taken().stream().map(Candidate::stake).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private List<Candidate> taken() {
    return candidates.stream().filter(candidate -> !candidate.isLeftOut()).toList();
  }

  /**
   * Plans the start of the epoch. Registration first closes for an hour, so a validator that joins
   * or leaves after the review makes the plan fail once, not repeatedly. The same holds for stake
   * that was moved in a staking module.
   */
  public TransactionPlan work() throws IOException {
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            "close registration for an hour",
            60_000,
            () -> !ask(registry.canClose()),
            end.transaction(registry, registry.closeRegistration())));
    for (Candidate candidate : candidates) {
      if (candidate.isLeftOut()) {
        steps.add(leavingOut(candidate.key().toHex()));
      }
    }
    if (isNonZero(ask(registry.stakeModule()))) {
      int questions = ask(registry.QUESTIONS_MAX()).intValueExact();
      for (int place = 0; place < candidates.size(); place += questions) {
        steps.add(notingLosses(BigInteger.valueOf(place)));
      }
    }
    int count = taken().size();
    steps.add(
        new Step(
            "begin the first epoch with " + ChainConnection.validators(count),
            300_000 + 14_000L * count,
            end::hasEpoch,
            end.transaction(registry, registry.activate(BigInteger.valueOf(count), total()))));
    return end.plan(steps);
  }

  /**
   * Returns the step that records stake losses in the staking module, for one batch of candidates
   * from index {@code place} on. Stake that has left a validator since it registered may already
   * count for another validator.
   */
  private Step notingLosses(BigInteger place) {
    RemoteFunctionCall<TransactionReceipt> call = registry.noteLosses(place);
    return new Step(
        "look for stake that was moved",
        3_000_000,
        () -> end.admin().refusal(registry, call).isPresent(),
        end.transaction(registry, call));
  }

  private Step leavingOut(String key) {
    return new Step(
        "leave out " + key,
        200_000,
        end::hasEpoch,
        end.transaction(registry, registry.leaveOut(key)));
  }
}
