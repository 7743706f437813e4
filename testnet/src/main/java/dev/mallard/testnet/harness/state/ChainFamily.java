package dev.mallard.testnet.harness.state;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of chain that a local network can have. */
public enum ChainFamily {
  /** An anvil chain: one process for any number of validators, with one block per second. */
  EVM(31_337, "Anvil", "Ether", "ETH"),

  /** A BFT chain with staking and an EVM, with one chain node per validator. */
  BFT(71_001, "BFT", "BFT Token", "BFT"),

  /**
   * An Ethereum proof-of-stake chain run by geth and Lodestar. A block is final after 16 s or more.
   */
  ETH(81_001, "Ethereum", "Ether", "ETH"),

  /**
   * An Avalanche L1 run by avalanchego and subnet-evm. It produces blocks only for transactions.
   */
  AVALANCHE(91_001, "Avalanche", "AVAX", "AVAX"),

  /**
   * An etcd cluster, which has no contracts and no native token. A bridge node runs beside each
   * member.
   */
  ETCD(1, "etcd", "", ""),

  /**
   * A CometBFT chain with an application in place of contracts, and one chain node per validator.
   */
  COMETBFT(61_001, "CometBFT", "", ""),
  /** An Algorand network of four algod nodes. */
  ALGORAND(41_001, "Algorand", "Algo", "ALGO"),

  /** A QBFT chain of four Besu nodes, whose validators are the bridge's. */
  BESU(51_001, "Besu", "Ether", "ETH");

  /** The default value of {@code --chains}. */
  public static final String DEFAULT = "evm";

  private final long firstId;
  private final String title;
  private final String nativeName;
  private final String nativeSymbol;

  ChainFamily(long firstId, String title, String nativeName, String nativeSymbol) {
    this.firstId = firstId;
    this.title = title;
    this.nativeName = nativeName;
    this.nativeSymbol = nativeSymbol;
  }

  /**
   * Returns whether chains of this family run the bridge's contracts. Other chains keep the
   * bridge's state in a ledger or an application.
   */
  public boolean hasContracts() {
    return this != ETCD && this != COMETBFT;
  }

  /** Returns the family of a local network's chain id, or empty if no family has that id. */
  static Optional<ChainFamily> of(long chainId) {
    return Arrays.stream(values()).filter(family -> family.containsChainId(chainId)).findFirst();
  }

  /**
   * Returns the display names of a local chain and its native token. They end with a letter for the
   * chain's index: A, B and so on. Returns {@link ChainListing#NONE} for an unknown chain id or a
   * chain without contracts.
   */
  public static ChainListing listing(long chainId) {
    for (ChainFamily family : values()) {
      if (family.containsChainId(chainId) && family.hasContracts()) {
        char side = (char) ('A' + chainId - family.firstId);
        return new ChainListing(
            Optional.empty(),
            Optional.of(family.title + " " + side),
            Optional.of(family.nativeSymbol + side),
            Optional.of("Test " + family.nativeName + " " + side),
            Optional.empty());
      }
    }
    return ChainListing.NONE;
  }

  /** Returns the profile settings that nodes and commands need for a local EVM chain. */
  public static ChainProfile profile(long chainId) {
    return BESU.containsChainId(chainId) ? ChainProfile.INSTANT : ChainProfile.NONE;
  }

  /**
   * Parses a {@code --chains} value such as {@code bft,evm}: one family per chain, or a single
   * family for two chains.
   *
   * @throws IllegalArgumentException if the value is invalid; the message lists the valid families
   */
  public static List<ChainFamily> parse(String text) {
    List<ChainFamily> families = new ArrayList<>();
    for (String word : text.split(",", -1)) {
      families.add(
          find(word.trim())
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "--chains '"
                          + text
                          + "': '"
                          + word
                          + "' is not a kind of chain; "
                          + usageHint())));
    }
    if (families.size() == 1) {
      families.add(families.getFirst());
    }
    if (families.size() > NetworkPlan.CHAINS_MAX) {
      throw new IllegalArgumentException(
          "--chains '" + text + "' names " + families.size() + " chains; " + usageHint());
    }
    return families;
  }

  private static Optional<ChainFamily> find(String word) {
    return Arrays.stream(values()).filter(family -> family.optionValue().equals(word)).findFirst();
  }

  private static String usageHint() {
    return "write avalanche, besu, etcd, eth, evm or bft for two chains of that kind, or list the kinds"
        + " of 2 to "
        + NetworkPlan.CHAINS_MAX
        + " chains, as in bft,bft,evm; or cometbft,evm; or algorand,evm";
  }

  /** Returns whether the id of a local network's chain is in this family's range. */
  public boolean containsChainId(long chainId) {
    return chainId >= firstId && chainId < firstId + NetworkPlan.CHAINS_MAX;
  }

  private String optionValue() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the chain id that a chain of this family has in a local network.
   *
   * @param side the index of the chain, counted from 0
   */
  public RsmId id(int side) {
    return new RsmId(firstId + side);
  }
}
