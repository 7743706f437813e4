package dev.mallard.testnet.harness.state;

import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The description of a local network to start. Every chain is connected to every other chain.
 *
 * @param chains the family of each chain
 * @param notice the time that must pass between an administrator's announcement and its replacement
 *     of a remote validator set
 * @param ledgers the options for etcd clusters
 * @param isShortLived whether the network is needed for less than an hour, which lets Algorand
 *     start sooner
 * @param nodeSettings TOML tables that are appended to the configuration of each initial node
 * @param isPruned whether anvil chains keep only their recent states and transactions
 */
public record NetworkPlan(
    NetworkFolder folder,
    StakeSpec stakes,
    List<ChainFamily> chains,
    Duration notice,
    LedgerOptions ledgers,
    boolean isShortLived,
    String nodeSettings,
    boolean isPruned) {
  /** The maximum number of chains, which is small because they all run on one machine. */
  public static final int CHAINS_MAX = 4;

  /** The index of the test account that users send from. Account 0 is the administrator. */
  public static final int USER = 1;

  /**
   * The options for the etcd clusters of a local network.
   *
   * @param protection whether the clusters' bridge nodes sign their statements and encrypt their
   *     connections
   * @param hasLogin whether etcd clients must authenticate with a user name and password
   */
  public record LedgerOptions(Protection protection, boolean hasLogin) {
    /** The defaults of {@code mallard testnet up}. */
    public static final LedgerOptions DEFAULT = new LedgerOptions(Protection.SIGNED, false);
  }

  /**
   * Validates the plan.
   *
   * @throws IllegalArgumentException if the chain families cannot be combined, or a chain does not
   *     support its stakes
   */
  public NetworkPlan {
    chains = List.copyOf(chains);
    if (chains.contains(ChainFamily.ETCD)
        && (chains.size() > 2 || !List.of(ChainFamily.ETCD, ChainFamily.EVM).containsAll(chains))) {
      throw new IllegalArgumentException(
          "--chains: etcd is supported only as etcd,etcd or etcd,evm");
    }
    if (chains.contains(ChainFamily.COMETBFT)) {
      if (chains.size() > 2 || !chains.contains(ChainFamily.EVM)) {
        throw new IllegalArgumentException("--chains: cometbft is supported only as cometbft,evm");
      }
      LocalStakeLimits.checkComet(stakes.chains().get(chains.indexOf(ChainFamily.COMETBFT)));
    }
    for (int side = 0; side < chains.size(); side++) {
      switch (chains.get(side)) {
        case BFT -> LocalStakeLimits.checkBft(stakes.chains().get(side));
        case BESU -> LocalStakeLimits.checkBesu(stakes.chains().get(side));
        case ALGORAND -> {
          requireAlgorandPair(chains);
          LocalStakeLimits.checkAlgorand(stakes.chains().get(side));
        }
        default -> {}
      }
    }
  }

  /** Creates a plan with the default notice period and ledger options. */
  public NetworkPlan(NetworkFolder folder, StakeSpec stakes, List<ChainFamily> chains) {
    this(
        folder,
        stakes,
        chains,
        Safeguards.DEFAULT.notice(),
        LedgerOptions.DEFAULT,
        /* isShortLived= */ false,
        "",
        /* isPruned= */ false);
  }

  private static void requireAlgorandPair(List<ChainFamily> chains) {
    if (chains.size() > 2
        || !List.of(ChainFamily.ALGORAND, ChainFamily.EVM, ChainFamily.ETH).containsAll(chains)) {
      throw new IllegalArgumentException(
          "--chains: algorand is supported only with one other chain: algorand, eth or evm");
    }
  }

  /**
   * Returns a copy with the given notice period: the time between an administrator's announcement
   * and its replacement of a remote validator set.
   */
  public NetworkPlan withNotice(Duration other) {
    return new NetworkPlan(
        folder, stakes, chains, other, ledgers, isShortLived, nodeSettings, isPruned);
  }

  /** Returns a copy with the given options for etcd clusters. */
  public NetworkPlan with(LedgerOptions other) {
    return new NetworkPlan(
        folder, stakes, chains, notice, other, isShortLived, nodeSettings, isPruned);
  }

  /** Returns a copy for a network that is needed for less than an hour. */
  public NetworkPlan shortLived() {
    return new NetworkPlan(
        folder, stakes, chains, notice, ledgers, /* isShortLived= */ true, nodeSettings, isPruned);
  }

  /** Returns a copy whose nodes also get the given TOML tables. */
  public NetworkPlan withNodeSettings(String toml) {
    return new NetworkPlan(folder, stakes, chains, notice, ledgers, isShortLived, toml, isPruned);
  }

  /**
   * Returns a copy whose anvil chains discard old history, so that a long run does not slow them.
   */
  public NetworkPlan pruned() {
    return new NetworkPlan(
        folder, stakes, chains, notice, ledgers, isShortLived, nodeSettings, /* isPruned= */ true);
  }

  /**
   * Returns a plan in which each chain without contracts has {@code members} members (1, 3 or 5),
   * and every other chain has four validators of equal stake.
   */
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

  /**
   * Returns a plan for two EVM chains, with stakes written as in {@code 40,30,30/1,1}: commas
   * separate validators, and the slash separates the chains.
   */
  public static NetworkPlan of(NetworkFolder folder, String stakes) {
    List<ChainFamily> chains = List.of(ChainFamily.EVM, ChainFamily.EVM);
    return new NetworkPlan(folder, StakeSpec.parse(stakes, chains.size()), chains);
  }

  /** Returns the validators' stakes, in validator order, for the chain with index {@code side}. */
  public List<BigInteger> stakes(int side) {
    return stakes.chains().get(side);
  }

  public RsmId id(int side) {
    return chains.get(side).id(side);
  }

  /** The limits on the number and stakes of validators in local chains. */
  static final class LocalStakeLimits {
    /**
     * The maximum number of validators of a BFT or CometBFT chain. Each chain node takes 200 MiB of
     * memory, and 5 % of a core when idle.
     */
    private static final int VALIDATORS_MAX = 10;

    /** CometBFT's limit on the total voting power. */
    private static final BigInteger TOTAL_POWER_MAX = BigInteger.valueOf(Long.MAX_VALUE / 8);

    /**
     * The maximum initial power of a CometBFT validator. It is half of the limit in the chain's
     * application, which leaves room to raise a validator's power later.
     */
    private static final BigInteger VALIDATOR_POWER_MAX = BigInteger.TWO.pow(39);

    /** The largest initial bond in ALGO. One account pays all bonds, and later increases too. */
    private static final BigInteger ALGO_MAX = BigInteger.valueOf(1_000_000);

    private LocalStakeLimits() {}

    /**
     * Checks that a local BFT chain can have these stakes.
     *
     * @throws IllegalArgumentException if it cannot; the message states the limit
     */
    static void checkBft(List<BigInteger> stakes) {
      if (stakes.size() > VALIDATORS_MAX) {
        throw new IllegalArgumentException(
            "--stakes: "
                + stakes.size()
                + " validators of a BFT chain are too many for one machine, as each runs a chain node"
                + " and a bridge node; give at most "
                + VALIDATORS_MAX
                + ", or use --chains evm");
      }
      BigInteger total = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
      if (total.compareTo(TOTAL_POWER_MAX) > 0) {
        throw new IllegalArgumentException(
            "--stakes: "
                + total
                + " in total exceeds the voting power limit of a BFT chain; give smaller stakes, "
                + TOTAL_POWER_MAX
                + " in total at most, or use --chains evm");
      }
    }

    /**
     * Checks that a local CometBFT chain can have these stakes.
     *
     * @throws IllegalArgumentException if it cannot; the message states the limits
     */
    static void checkComet(List<BigInteger> stakes) {
      if (stakes.size() > VALIDATORS_MAX
          || stakes.stream().anyMatch(stake -> stake.compareTo(VALIDATOR_POWER_MAX) > 0)) {
        throw new IllegalArgumentException(
            ("--stakes: a cometbft chain has at most " + VALIDATORS_MAX)
                + (" validators, each with a stake of at most " + VALIDATOR_POWER_MAX));
      }
    }

    /**
     * Checks that a local Besu chain can have these stakes.
     *
     * @throws IllegalArgumentException if it cannot; the message gives the valid stakes
     */
    static void checkBesu(List<BigInteger> stakes) {
      if (!StakeSpec.text(stakes).equals(StakeSpec.BESU)) {
        throw new IllegalArgumentException(
            "--stakes: a besu chain has four validators of equal weight; write "
                + StakeSpec.BESU
                + " for it");
      }
    }

    /**
     * Checks that a local Algorand chain can have these stakes.
     *
     * @throws IllegalArgumentException if it cannot; the message states the limit
     */
    static void checkAlgorand(List<BigInteger> stakes) {
      if (stakes.stream().anyMatch(stake -> stake.compareTo(ALGO_MAX) > 0)) {
        throw new IllegalArgumentException(
            "--stakes: a validator of an algorand chain bonds at most " + ALGO_MAX + " ALGO");
      }
    }
  }
}
