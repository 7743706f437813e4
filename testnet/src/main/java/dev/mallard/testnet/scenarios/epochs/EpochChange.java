package dev.mallard.testnet.scenarios.epochs;

import java.util.List;

/**
 * The start of an epoch on one chain, and its adoption by the other chains. A chain has adopted the
 * epoch once its Inbox has accepted the new validator set.
 *
 * @param gas the gas used by the transaction that began the epoch; 0 on Algorand
 * @param changes descriptions of the validators that joined, left or changed their stake
 * @param takenUp the adoption by each other chain
 */
public record EpochChange(
    long chain, long epoch, long gas, List<String> changes, List<Adoption> takenUp) {
  public EpochChange {
    changes = List.copyOf(changes);
    takenUp = List.copyOf(takenUp);
  }

  /**
   * The adoption of the new validator set by another chain.
   *
   * @param seconds the time since the epoch began, by the block timestamps of the two chains
   * @param gas the gas used by the transaction that delivered the new set; 0 on Algorand
   */
  public record Adoption(long chain, long seconds, long gas) {}

  /** Returns the seconds until every other chain's Inbox had accepted the new validator set. */
  public long secondsUntilAdopted() {
    return takenUp.stream().mapToLong(Adoption::seconds).max().orElse(0);
  }

  /** Returns the gas that the epoch change used on all chains together. */
  public long totalGas() {
    return gas + takenUp.stream().mapToLong(Adoption::gas).sum();
  }

  /** Returns a one-line description of the change and its adoptions. */
  String line() {
    StringBuilder line = new StringBuilder("chain " + chain + ", epoch " + epoch + ": ");
    line.append(String.join(", ", changes));
    line.append(gas == 0 ? "" : "; the epoch change used " + gas + " gas");
    for (Adoption other : takenUp) {
      line.append("; chain " + other.chain() + " adopted it after " + other.seconds() + " s");
      line.append(other.gas() == 0 ? "" : " with " + other.gas() + " gas");
    }
    return line.toString();
  }
}
