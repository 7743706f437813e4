package dev.mallard.bridge.flow.connect;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.Planner;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.connect.Candidates;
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
   * Begins each chain's first epoch if the administrator approves. It shows the candidates, or
   * accepts only those that a review has shown.
   */
  static Dialog.Result begin(
      List<Planner> planners, ConnectionTerms terms, Dialog dialog, Optional<Review> review)
      throws IOException {
    if (review.isEmpty()) {
      checkKeys(planners.stream().map(Planner::deployment).toList(), terms, dialog);
    }
    List<Plan> plans = new ArrayList<>();
    for (Planner planner : planners) {
      Candidates candidates = terms.candidates(planner.deployment());
      if (candidates.all().isEmpty()) {
        continue;
      }
      if (review.isPresent()) {
        review.get().verify(candidates);
      } else {
        dialog.println("Registered validators on " + planner.deployment().label() + ":");
        candidates.lines().forEach(line -> dialog.println("  " + line));
      }
      plans.add(planner.beginFirstEpoch(candidates));
    }
    Dialog.Result result = dialog.execute(plans);
    // This comes last, because an earlier run's activation can be mined at any time until now.
    for (Planner planner : planners) {
      planner.verifyFirstEpoch();
    }
    return result;
  }

  /** Checks the keys that the terms exclude or admit against the given chains. */
  static void checkKeys(List<Deployment> sides, ConnectionTerms terms, Dialog dialog)
      throws IOException {
    checkExcluded(sides, terms.excluded());
    checkAdmitted(
        sides.stream()
            .filter(chain -> chain.family().traits().capabilities().admitsKeys())
            .toList(),
        terms.admitted(),
        dialog);
  }

  private static void checkAdmitted(
      List<Deployment> sides, Set<BridgeAddress> admitted, Dialog dialog) throws IOException {
    if (admitted.isEmpty()) {
      return;
    }
    if (sides.isEmpty()) {
      throw new ConnectionTerms.Unsuitable(
          "this key administers no chain that supports --admit: use --leave-out");
    }
    for (BridgeAddress key : admitted) {
      requireRegistered(sides, key, "admitted");
    }
    for (Deployment side : sides) {
      // This is not an error, because an unfinished connection is resumed with the same options.
      if (side.registry().epoch().signum() > 0) {
        dialog.println(
            ("Warning: --admit has no effect on " + side.label())
                + ", whose first epoch has begun. `mallard validator status` lists its validators.");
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
      requireRegistered(sides, key, "excluded");
    }
  }

  /** Fails if no chain knows the key, unless every first epoch has begun. */
  private static void requireRegistered(List<Deployment> sides, BridgeAddress key, String action)
      throws IOException {
    boolean isNeeded = false;
    boolean isKnown = false;
    for (Deployment side : sides) {
      isNeeded |= side.registry().epoch().signum() == 0;
      isKnown |= side.registry().status(key).isRegistered();
    }
    if (isNeeded && !isKnown) {
      throw new Refusal(
          ("no validator has registered " + key.toHex() + ", which is to be " + action)
              + ": check the list of candidates");
    }
  }
}
