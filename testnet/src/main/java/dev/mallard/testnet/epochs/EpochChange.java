package dev.mallard.testnet.epochs;

import java.util.List;

/**
 * An epoch of one chain, as all chains have it on record.
 *
 * @param gas of the transaction that began it
 * @param changes who came, who left, and whose stake is another, in words
 * @param takenUp by every other chain
 */
public record EpochChange(
    long chain, long epoch, long gas, List<String> changes, List<TakenUp> takenUp) {
  public EpochChange {
    changes = List.copyOf(changes);
    takenUp = List.copyOf(takenUp);
  }

  /**
   * Another chain trusts the new validators.
   *
   * @param seconds after the epoch began, by the clocks of both chains
   * @param gas of the transaction by which it learned of them
   */
  public record TakenUp(long chain, long seconds, long gas) {}

  /** How long until every other chain had taken it up. */
  public long secondsToAll() {
    return takenUp.stream().mapToLong(TakenUp::seconds).max().orElse(0);
  }

  /** Of all chains together. */
  public long gasOfAll() {
    return gas + takenUp.stream().mapToLong(TakenUp::gas).sum();
  }

  /** All of it in a line. */
  String line() {
    StringBuilder line = new StringBuilder("chain " + chain + ", epoch " + epoch + ": ");
    line.append(String.join(", ", changes) + "; ended with " + gas + " gas");
    for (TakenUp other : takenUp) {
      line.append("; chain " + other.chain() + " adopted it after " + other.seconds() + " s");
      line.append(" with " + other.gas() + " gas");
    }
    return line.toString();
  }
}
