package dev.mallard.testnet.sim.chain;

import java.util.Optional;

/**
 * Checks that the token supply is conserved across two chains, as of their latest blocks. It
 * updates its totals whenever a token balance changes on either chain, so a check takes constant
 * time and can run at any instant.
 */
public final class SupplyInvariant {
  private final VirtualContracts left;
  private final VirtualContracts right;
  private final StreamTransfers leftToRight;
  private final StreamTransfers rightToLeft;

  /**
   * Starts tracking the token transfers between two chains, given each chain's contracts for the
   * other.
   */
  public SupplyInvariant(VirtualContracts left, VirtualContracts right) {
    this.left = left;
    this.right = right;
    leftToRight = new StreamTransfers(left, right);
    rightToLeft = new StreamTransfers(right, left);
  }

  /** Returns the amount that is locked but neither minted nor refunded, in both directions. */
  public long inFlight() {
    return leftToRight.inFlight() + rightToLeft.inFlight();
  }

  /** Returns whether the account balances and the amount in flight add up to the initial supply. */
  public boolean isConserved() {
    return left.ledger().accounts() + right.ledger().accounts() + inFlight()
        == 2 * TokenLedger.INITIAL_BALANCE;
  }

  /** Returns a description of the first violated invariant, or empty if all hold. */
  public Optional<String> violation() {
    Optional<String> found = leftToRight.violation().or(rightToLeft::violation);
    if (found.isEmpty() && !isConserved()) {
      String held =
          "accounts hold " + left.ledger().accounts() + " and " + right.ledger().accounts();
      return Optional.of(
          held
              + ", in flight "
              + inFlight()
              + "; the total should be "
              + 2 * TokenLedger.INITIAL_BALANCE);
    }
    return found;
  }
}
