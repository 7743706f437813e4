package dev.mallard.testnet.sim.chain;

import java.util.Optional;

/**
 * Checks that the token supply is conserved across two chains, as of their latest blocks. It
 * updates its totals as the two ledgers change, so a check takes constant time and can run at any
 * instant.
 */
public final class Supply {
  private final VirtualContracts left;
  private final VirtualContracts right;
  private final TransferLane rightwards;
  private final TransferLane leftwards;

  /** Tracks the contracts that two chains have for each other. */
  public Supply(VirtualContracts left, VirtualContracts right) {
    this.left = left;
    this.right = right;
    rightwards = new TransferLane(left, right);
    leftwards = new TransferLane(right, left);
  }

  /** Returns the amount that is locked but neither minted nor refunded, in both directions. */
  public long inFlight() {
    return rightwards.inFlight() + leftwards.inFlight();
  }

  /** Returns whether the account balances and the amount in flight add up to the initial supply. */
  public boolean isConserved() {
    return left.ledger().accounts() + right.ledger().accounts() + inFlight() == 2 * Ledger.INITIAL;
  }

  /** Returns a description of the first violated invariant, or empty if all hold. */
  public Optional<String> violation() {
    Optional<String> found = rightwards.violation().or(leftwards::violation);
    if (found.isEmpty() && !isConserved()) {
      String held =
          "accounts hold " + left.ledger().accounts() + " and " + right.ledger().accounts();
      return Optional.of(
          held + ", in flight are " + inFlight() + ", together not " + 2 * Ledger.INITIAL);
    }
    return found;
  }
}
