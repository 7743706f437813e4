package dev.mallard.testnet.localnet;

import dev.mallard.certify.Protection;
import dev.mallard.evm.deploy.Safeguards;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What to start. Each chain is connected to every other one.
 *
 * @param chains the kind of each
 * @param notice before a validator set is replaced
 * @param ledgers how the chains without contracts are set up
 */
public record NetworkPlan(
    NetworkFolder folder,
    StakeSpec stakes,
    List<ChainFamily> chains,
    Duration notice,
    LedgerOptions ledgers) {
  /** Chains of a network at the most: this machine runs them all. */
  static final int CHAINS_MAX = 4;

  /** The test account that users send from; the first one is the administrator. */
  public static final int USER = 1;

  /**
   * Options of chains without contracts.
   *
   * @param protection of their nodes' streams
   * @param hasLogin whether their clients must authenticate
   */
  public record LedgerOptions(Protection protection, boolean hasLogin) {
    /** Those of {@code mallard testnet up}. */
    public static final LedgerOptions DEFAULT = new LedgerOptions(Protection.SIGNED, false);
  }

  /** IllegalArgumentException says which stakes a chain cannot have, or which chains don't fit. */
  public NetworkPlan {
    chains = List.copyOf(chains);
    if (chains.contains(ChainFamily.ETCD)
        && (chains.size() > 2 || !List.of(ChainFamily.ETCD, ChainFamily.EVM).containsAll(chains))) {
      throw new IllegalArgumentException("--chains: with etcd write etcd,etcd or etcd,evm");
    }
    if (chains.contains(ChainFamily.COMETBFT)) {
      if (chains.size() > 2 || !chains.contains(ChainFamily.EVM)) {
        throw new IllegalArgumentException("--chains: with cometbft write cometbft,evm");
      }
      CometChain.checkStakes(stakes.chains().get(chains.indexOf(ChainFamily.COMETBFT)));
    }
    for (int side = 0; side < chains.size(); side++) {
      if (chains.get(side) == ChainFamily.BFT) {
        BftChain.checkStakes(stakes.chains().get(side));
      }
    }
  }

  /** With the default notice. */
  public NetworkPlan(NetworkFolder folder, StakeSpec stakes, List<ChainFamily> chains) {
    this(folder, stakes, chains, Safeguards.DEFAULT.notice(), LedgerOptions.DEFAULT);
  }

  /** The same network with another notice. */
  public NetworkPlan withNotice(Duration other) {
    return new NetworkPlan(folder, stakes, chains, other, ledgers);
  }

  /** The same network with other options for its chains without contracts. */
  public NetworkPlan with(LedgerOptions other) {
    return new NetworkPlan(folder, stakes, chains, notice, other);
  }

  /** Each chain without contracts has so many members, any other four validators of equal stake. */
  public static NetworkPlan ofMembers(NetworkFolder folder, List<ChainFamily> chains, int members) {
    if (!List.of(1, 3, 5).contains(members)) {
      throw new IllegalArgumentException("--members " + members + " is not 1, 3 or 5");
    }
    List<BigInteger> cluster = Collections.nCopies(members, BigInteger.ONE);
    List<BigInteger> validators = Collections.nCopies(4, BigInteger.valueOf(25));
    StakeSpec stakes =
        new StakeSpec(
            chains.stream().map(family -> family.hasContracts() ? validators : cluster).toList());
    return new NetworkPlan(folder, stakes, chains);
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
