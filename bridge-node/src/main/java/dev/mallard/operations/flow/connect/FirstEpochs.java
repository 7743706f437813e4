package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Begins the first epochs of the chains that an account administers. */
public final class FirstEpochs {
  private FirstEpochs() {}

  /**
   * Begins each chain's first epoch if the administrator approves. Without a {@link Review}, it
   * shows the validators that have registered. With a review, it fails unless they are the
   * validators that the review has shown earlier.
   *
   * @param chains all chains of the connection that have a registry
   */
  static Dialog.Result begin(
      List<Planner> planners,
      List<Deployment> chains,
      ConnectionTerms terms,
      Dialog dialog,
      Optional<Review> review)
      throws IOException {
    if (review.isEmpty()) {
      checkExcluded(planners.stream().map(Planner::deployment).toList(), terms.excluded());
    }
    List<Plan> plans = new ArrayList<>();
    for (Planner planner : planners) {
      Deployment chain = planner.deployment();
      if (chain.registry().epoch().signum() > 0) {
        continue;
      }
      Set<BridgeAddress> named = terms.admitted().on(chain);
      terms.admitted().requireUnambiguous(chains);
      Candidates candidates = chain.registry().candidates(terms.excluded(), named);
      if (candidates.all().isEmpty()) {
        continue;
      }
      requireVouchedFor(chain, candidates, named, terms);
      if (review.isPresent()) {
        review.get().verify(candidates);
      } else {
        dialog.println("Registered validators on " + chain.label() + ":");
        candidates.lines().forEach(line -> dialog.println("  " + line));
      }
      plans.add(planner.beginFirstEpoch(candidates));
    }
    Dialog.Result result = dialog.execute(plans);
    if (result == Dialog.Result.EXPORTED) {
      return result;
    }
    // This check comes last, because an earlier run's transaction that begins the first epoch can
    // be mined at any time until now.
    for (Planner planner : planners) {
      planner.verifyFirstEpoch();
    }
    return result;
  }

  /**
   * Fails unless a person reviews the registered validators, or the administrator has listed their
   * keys with {@code --admit}. Also fails if a listed key is missing, because the remaining
   * validators would have a larger share of the stake than the administrator expects.
   */
  private static void requireVouchedFor(
      Deployment chain, Candidates candidates, Set<BridgeAddress> named, ConnectionTerms terms)
      throws Refusal {
    if (named.isEmpty() && !terms.isReviewed()) {
      throw new ConnectionTerms.Unsuitable(
          ("any account can register as a validator of " + chain.label())
              + (", and --yes skips their review: give --admit " + chain.id() + "=KEY")
              + " for each bridge key that its validators have given you, or omit --yes");
    }
    for (BridgeAddress key : named) {
      if (!candidates.stakes().containsKey(key)) {
        throw new Refusal(
            (key.toHex() + " is to be admitted, but has no place among the candidates of ")
                + (chain.label()
                    + ": it must register first. --dry-run without --admit lists them"));
      }
    }
  }

  /**
   * Checks the bridge keys that the administrator wants to exclude from the first epoch. A mistyped
   * key would exclude no validator, so the unwanted one would join.
   *
   * @throws IOException if a key is already an active validator, or is registered on none of the
   *     chains although a first epoch is still to begin
   */
  public static void checkExcluded(List<Deployment> sides, Set<BridgeAddress> excluded)
      throws IOException {
    for (BridgeAddress key : excluded) {
      for (Deployment side : sides) {
        if (side.registry().status(key).isActive()) {
          throw new Refusal(
              side.label()
                  + " has begun its first epoch with "
                  + key.toHex()
                  + ": it can no longer be excluded");
        }
      }
      requireRegistered(sides, key);
    }
  }

  /**
   * Fails if a key that is to be excluded is registered on none of the chains, while some chain's
   * first epoch is still to begin.
   */
  private static void requireRegistered(List<Deployment> sides, BridgeAddress key)
      throws IOException {
    boolean isNeeded = false;
    boolean isKnown = false;
    for (Deployment side : sides) {
      isNeeded |= side.registry().epoch().signum() == 0;
      isKnown |= side.registry().status(key).isRegistered();
    }
    if (isNeeded && !isKnown) {
      throw new Refusal(
          ("no validator has registered " + key.toHex() + ", which is to be excluded")
              + ": check the list of candidates");
    }
  }
}
