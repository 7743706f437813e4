package dev.mallard.testnet.localnet;

import dev.mallard.setup.Safeguards;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;

/**
 * What to start. Each chain is connected to every other one.
 *
 * @param chains the kind of each
 * @param notice before a validator set is replaced
 */
public record NetworkPlan(
    NetworkFolder folder, StakeSpec stakes, List<ChainFamily> chains, Duration notice) {
  /** Chains of a network at the most: this machine runs them all. */
  static final int CHAINS_MAX = 4;

  /** The test account that users send from; the first one is the administrator. */
  public static final int USER = 1;

  /** IllegalArgumentException says which stakes a chain cannot have. */
  public NetworkPlan {
    chains = List.copyOf(chains);
    for (int side = 0; side < chains.size(); side++) {
      if (chains.get(side) == ChainFamily.BFT) {
        BftChain.checkStakes(stakes.chains().get(side));
      }
    }
  }

  /** With the default notice. */
  public NetworkPlan(NetworkFolder folder, StakeSpec stakes, List<ChainFamily> chains) {
    this(folder, stakes, chains, Safeguards.DEFAULT.notice());
  }

  /** The same network with another notice. */
  public NetworkPlan withNotice(Duration other) {
    return new NetworkPlan(folder, stakes, chains, other);
  }

  /** Two EVM chains with stakes as in {@code 1,1/1}. */
  public static NetworkPlan of(NetworkFolder folder, String stakes) {
    List<ChainFamily> chains = List.of(ChainFamily.EVM, ChainFamily.EVM);
    return new NetworkPlan(folder, StakeSpec.parse(stakes, chains.size()), chains);
  }

  /** Of one chain's validators, in index order. */
  List<BigInteger> stakes(int side) {
    return stakes.chains().get(side);
  }

  RsmId id(int side) {
    return chains.get(side).id(side);
  }
}
