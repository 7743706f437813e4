package dev.mallard.family.connect;

import dev.mallard.family.chain.Plan;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Begins the first epochs of the chains that an account administers. */
public final class FirstEpochs {
  private FirstEpochs() {}

  /** Shows each chain's candidates, and begins its first epoch if the administrator approves. */
  static Dialog.Result begin(List<ConnectionSide> sides, ConnectionTerms terms, Dialog dialog)
      throws IOException {
    checkKeys(sides, terms, dialog);
    List<Plan> plans = new ArrayList<>();
    for (ConnectionSide side : sides) {
      ConnectionSide.Activation activation = side.planFirstEpoch(terms);
      if (!activation.candidates().all().isEmpty()) {
        dialog.println("Registered validators on " + side.label() + ":");
        activation.candidates().lines().forEach(line -> dialog.println("  " + line));
      }
      plans.add(activation.plan());
    }
    return dialog.execute(plans);
  }

  /** Begins each chain's first epoch, only with the candidates that the review has shown. */
  static Dialog.Result beginReviewed(
      List<ConnectionSide> sides, ConnectionTerms terms, Dialog dialog, Review review)
      throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (ConnectionSide side : sides) {
      ConnectionSide.Activation activation = side.planFirstEpoch(terms);
      if (!activation.candidates().all().isEmpty()) {
        review.verify(activation.candidates());
        plans.add(activation.plan());
      }
    }
    return dialog.execute(plans);
  }

  /** Checks the keys that the terms exclude or admit against the given chains. */
  static void checkKeys(List<ConnectionSide> sides, ConnectionTerms terms, Dialog dialog)
      throws IOException {
    checkExcluded(sides, terms.excluded());
    checkAdmitted(
        sides.stream().filter(ConnectionSide::admitsKeys).toList(), terms.admitted(), dialog);
  }

  private static void checkAdmitted(
      List<ConnectionSide> sides, Set<BridgeAddress> admitted, Dialog dialog) throws IOException {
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
    for (ConnectionSide side : sides) {
      // This is not an error, because an unfinished connection is resumed with the same options.
      if (side.view().registry().epoch().signum() > 0) {
        dialog.println(
            ("Warning: --admit has no effect on chain " + side.id())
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
  public static void checkExcluded(List<ConnectionSide> sides, Set<BridgeAddress> excluded)
      throws IOException {
    for (BridgeAddress key : excluded) {
      for (ConnectionSide side : sides) {
        if (side.isActive(key)) {
          throw new Refusal(
              "chain "
                  + side.id()
                  + " has begun its first epoch with "
                  + key.toHex()
                  + ": it can no longer be excluded");
        }
      }
      requireRegistered(sides, key, "excluded");
    }
  }

  /** Fails if no chain knows the key, unless every first epoch has begun. */
  private static void requireRegistered(
      List<ConnectionSide> sides, BridgeAddress key, String action) throws IOException {
    boolean isNeeded = false;
    boolean isKnown = false;
    for (ConnectionSide side : sides) {
      isNeeded |= side.view().registry().epoch().signum() == 0;
      isKnown |= side.isRegistered(key);
    }
    if (isNeeded && !isKnown) {
      throw new Refusal(
          ("no validator has registered " + key.toHex() + ", which is to be " + action)
              + ": check the list of candidates");
    }
  }
}
