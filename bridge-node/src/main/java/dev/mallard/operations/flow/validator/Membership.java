package dev.mallard.operations.flow.validator;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks and plans the changes with which a bridge key leaves its chain's validator set.
 *
 * @param subject the bridge key that the planner manages
 */
public record Membership(Deployment chain, RegistryPlanner planner, BridgeAddress subject) {
  public EpochOutlook outlook() throws IOException {
    return chain.registry().outlook(Optional.of(subject));
  }

  /**
   * Plans to leave the validator set at the end of the epoch. Warns if the remaining stake would be
   * below the minimum that a new epoch needs.
   */
  public Plan planLeave(Consumer<String> warnings) throws IOException {
    Plan leaving = planner.planLeave();
    EpochOutlook outlook = outlook();
    new StakeLimitsText(outlook)
        .exitWarning(outlook.member(subject).orElseThrow())
        .ifPresent(warnings);
    return leaving;
  }

  /** Plans to withdraw the bond, and fails unless its unbonding period has ended. */
  public Plan planWithdrawal() throws IOException {
    EpochOutlook outlook = outlook();
    EpochOutlook.Member own = outlook.member(subject).orElseThrow();
    if (own.isListed()) {
      throw new IOException(
          "the node of " + own.key().toHex() + " has not left: `mallard validator leave` first");
    }
    if (own.unbondsAt().filter(outlook.now()::isBefore).isPresent()) {
      throw new IOException(
          "the unbonding period ends at "
              + own.unbondsAt().orElseThrow()
              + ": try again then"
              + outlook
                  .shortenedUnbonding(own)
                  .map(end -> ", or repeat `mallard validator leave` now to end it at " + end)
                  .orElse(""));
    }
    return planner.planWithdrawal();
  }

  /** Fails if the key that is to replace this one could not pay for its transactions. */
  public void requireFunded(BridgeAddress next) throws IOException {
    if (chain.registry().balance(next).lacksFunds()) {
      throw new IOException(
          "account " + next.toHex() + " of the new key has no funds for gas: add --fund 1");
    }
  }
}
