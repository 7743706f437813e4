package dev.mallard.operations.family.model.guide;

import java.util.Locale;

/** The source of the weights of a chain's bridge validators. */
public enum StakeSource {
  BONDS("bonds in the StakeRegistry"),
  COSMOS_STAKING("the Cosmos staking module"),
  SONIC_SFC("Sonic's SFC contract"),
  QBFT_CONTRACT("the QBFT validator contract"),
  QBFT_HEADERS("the QBFT validator list in the block headers"),
  /** A stake module whose code is not one of Mallard's adapters. */
  CUSTOM("an unverified custom adapter");

  private final String description;

  StakeSource(String description) {
    this.description = description;
  }

  /** Returns a noun phrase that names the source in a sentence. */
  public String description() {
    return description;
  }

  /** Returns whether the weights are amounts of the native token. */
  public boolean hasTokenWeights() {
    return switch (this) {
      case BONDS, COSMOS_STAKING, SONIC_SFC -> true;
      case QBFT_CONTRACT, QBFT_HEADERS, CUSTOM -> false;
    };
  }

  /** Returns the lower-case name that JSON and metrics use. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
