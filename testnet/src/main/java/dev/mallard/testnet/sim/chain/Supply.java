package dev.mallard.testnet.sim.chain;

import java.util.Optional;

/**
 * Whether value is conserved over two chains, at any instant, from their newest blocks. It follows
 * both ledgers, so asking costs nothing.
 */
public final class Supply {
  private final VirtualContracts left;
  private final VirtualContracts right;
  private final TransferLane rightwards;
  private final TransferLane leftwards;

  /** Over the contracts of two chains for each other. */
  public Supply(VirtualContracts left, VirtualContracts right) {
    this.left = left;
    this.right = right;
    rightwards = new TransferLane(left, right);
    leftwards = new TransferLane(right, left);
  }

  /** What is locked and neither executed nor refunded, in both directions. */
  public long inFlight() {
    return rightwards.inFlight() + leftwards.inFlight();
  }

  /** Whether accounts and what is in flight add up to what there was. */
  public boolean isConserved() {
    return left.ledger().accounts() + right.ledger().accounts() + inFlight() == 2 * Ledger.INITIAL;
  }

  /** The first thing that is wrong, in words; empty while all is well. */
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
