package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainListing;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of chain that a local network can have. */
public enum ChainFamily {
  /** anvil: one process, however many validators; a block a second. */
  EVM(31_337, "Anvil", "Ether", "ETH"),

  /** BFT consensus with stake, and an EVM: a chain node for each validator. */
  BFT(71_001, "BFT", "BFT Token", "BFT"),

  /** Ethereum's proof of stake, by geth and Lodestar: a block is final after 16 s or more. */
  ETH(81_001, "Ethereum", "Ether", "ETH"),

  /** An Avalanche L1, by avalanchego and subnet-evm: a block only for a transaction. */
  AVALANCHE(91_001, "Avalanche", "AVAX", "AVAX"),

  /** An etcd cluster: no contracts and no native token; a bridge node beside each member. */
  ETCD(1, "etcd", "", ""),

  /** CometBFT with an application in place of contracts: a chain node for each validator. */
  COMETBFT(61_001, "CometBFT", "", "");

  /** What a network has unless told otherwise. */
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

  /** Without them the bridge keeps its records in a ledger or an application. */
  public boolean hasContracts() {
    return this != ETCD && this != COMETBFT;
  }

  /** That of a chain of a local network, by its id. */
  static Optional<ChainFamily> of(long chainId) {
    return Arrays.stream(values()).filter(family -> family.has(chainId)).findFirst();
  }

  /** The names of a local chain and its native token, which end with its side's letter. */
  static ChainListing listing(long chainId) {
    for (ChainFamily family : values()) {
      if (family.has(chainId) && family.hasContracts()) {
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

  /**
   * Reads {@code bft,evm}, a word for each chain, or one word for two of a kind;
   * IllegalArgumentException names the words.
   */
  public static List<ChainFamily> parse(String text) {
    List<ChainFamily> families = new ArrayList<>();
    for (String word : text.split(",", -1)) {
      families.add(
          find(word.trim())
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "--chains '" + text + "': '" + word + "' is no kind of chain; " + choice())));
    }
    if (families.size() == 1) {
      families.add(families.getFirst());
    }
    if (families.size() > NetworkPlan.CHAINS_MAX) {
      throw new IllegalArgumentException(
          "--chains '" + text + "' names " + families.size() + " chains; " + choice());
    }
    return families;
  }

  private static Optional<ChainFamily> find(String word) {
    return Arrays.stream(values()).filter(family -> family.word().equals(word)).findFirst();
  }

  private static String choice() {
    return "write avalanche, etcd, eth, evm or bft for two of a kind, or a word for each of 2 to "
        + NetworkPlan.CHAINS_MAX
        + " chains, as in bft,bft,evm; or cometbft,evm";
  }

  /** Whether a chain of a local network is of this kind. */
  boolean has(long chainId) {
    return chainId >= firstId && chainId < firstId + NetworkPlan.CHAINS_MAX;
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The id that such a chain has in a local network.
   *
   * @param side 0 for the first chain, 1 for the second …
   */
  public RsmId id(int side) {
    return new RsmId(firstId + side);
  }
}
