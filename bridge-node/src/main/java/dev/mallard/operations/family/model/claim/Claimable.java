package dev.mallard.operations.family.model.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.model.Plan;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * An amount that the bridge may owe a holder, and that {@code mallard claim} collects. It is a
 * delayed payout, or the refund of a transfer whose payout was cancelled. The right to such a
 * refund is called a claim, and may not be open yet.
 */
public sealed interface Claimable {
  /**
   * A claim or payout that can be collected now.
   *
   * @param nextSteps supplies lines of text that tell the user the next steps, once the plan has
   *     been executed
   */
  record Due(Plan plan, Supplier<List<String>> nextSteps) implements Claimable {}

  /**
   * A claim or payout that cannot be collected now.
   *
   * @param why a sentence that gives the reason
   */
  record Blocked(String why) implements Claimable {
    /**
     * Returns the result for a transfer whose next transaction is due, but on a chain where the
     * user's key has no account.
     */
    public static Blocked byKey(MessageId id, String chain) {
      return new Blocked(
          "The next step for " + id + " is due, but " + ClaimText.missingAccount(chain) + ".");
    }
  }

  /**
   * A token route's refund or payout whose next transaction the route would refuse now. A refund or
   * payout of the TokenBridge is reported as {@link Blocked} in that case, because scripts rely on
   * exit code 0 for it.
   *
   * @param why a sentence that gives the reason
   */
  record Refused(String why) implements Claimable {}

  /**
   * A token route's payout that the token or the recipient refuses, and that only its recipient can
   * cancel for now.
   *
   * @param why sentences that give the reason and the next step
   */
  record Waiting(String why) implements Claimable {}

  /**
   * A transaction that must come first, and that collects no tokens yet.
   *
   * @param outcome reads what is owed once that transaction has executed
   */
  record Preparation(Due step, Outcome outcome) implements Claimable {}

  /** Reads what is owed after a step. */
  interface Outcome {
    Claimable read() throws IOException;
  }

  /**
   * A claim or payout that is due, but whose transactions the account cannot pay for.
   *
   * @param why a clause that gives the reason and the remedy
   */
  record Unaffordable(String why) implements Claimable {}

  /** A marker for a failed search: the bridge may owe more than was found. */
  record Unknown(String why) implements Claimable {}
}
