package dev.mallard.testnet.scenarios.demo.fault;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalInt;

/** Selects the nodes that the demo kills. */
public final class Victims {
  private Victims() {}

  /**
   * Returns the lowest index of a validator that {@link #choose} does not select for killing.
   * Clients connect to its chain node, which stays up.
   */
  public static int spared(List<BigInteger> stakes) {
    return stakes.size() > 1 && choose(stakes).orElse(-1) == 0 ? 1 : 0;
  }

  /**
   * Returns the index of the validator with the largest stake of at most {@code u}, or empty if
   * every stake exceeds {@code u}. The largest is chosen because it sends and submits the most, so
   * its failure has the greatest effect.
   */
  public static OptionalInt choose(List<BigInteger> stakes) {
    BigInteger total = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
    BigInteger u = FaultModel.bft(new Stake(total)).u().units();
    int victim = -1;
    for (int i = 0; i < stakes.size(); i++) {
      boolean mayFail = stakes.get(i).compareTo(u) <= 0;
      if (mayFail && (victim < 0 || stakes.get(i).compareTo(stakes.get(victim)) > 0)) {
        victim = i;
      }
    }
    return victim < 0 ? OptionalInt.empty() : OptionalInt.of(victim);
  }
}
