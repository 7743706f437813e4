package dev.mallard.testnet.bench.chains;

import java.util.Locale;

/**
 * A bridge configuration that {@code mallard bench hyperlane} measures: Mallard, or a variant of
 * Hyperlane.
 */
public enum PeerContender {
  MALLARD("relays finalized blocks"),
  HYPERLANE("concurrent deliveries; relays the newest block"),
  HYPERLANE_FINALIZED("concurrent deliveries; relays finalized blocks; single transfers only"),
  HYPERLANE_SERIAL("the relayer's own loop, one delivery at a time; relays the newest block"),
  HYPERLANE_MULTISIG("3 of 4 validators sign, and the sender pays a gas paymaster; gas only");

  /**
   * The burst size for the Hyperlane variants other than {@link #HYPERLANE}. It is small because
   * the relayer's built-in loop needs up to a block for each transfer.
   */
  private static final int SHORT_BURST = 20;

  private final String description;

  PeerContender(String description) {
    this.description = description;
  }

  /** Returns the transfers each way in this contender's bursts. */
  int burst(int wanted) {
    return this == MALLARD || this == HYPERLANE ? wanted : Math.min(wanted, SHORT_BURST);
  }

  boolean measuresBurst() {
    return this != HYPERLANE_FINALIZED && measuresLatency();
  }

  /**
   * Returns whether this contender's latency is measured. For {@link #HYPERLANE_MULTISIG}, the
   * benchmark itself signs and delivers, so the speed says nothing about Hyperlane.
   */
  boolean measuresLatency() {
    return this != HYPERLANE_MULTISIG;
  }

  String title(int wanted) {
    String load = measuresBurst() ? "; bursts of " + burst(wanted) + " each way" : "";
    return this + " (" + description + load + ")";
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
