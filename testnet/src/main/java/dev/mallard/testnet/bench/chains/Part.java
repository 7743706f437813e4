package dev.mallard.testnet.bench.chains;

import java.util.Locale;

/** A part of the benchmark on real chains, in the order in which the parts run. */
public enum Part {
  /** The nodes' CPU time from start to ready. */
  START,
  /** The time of {@code status} and of {@code transfer --dry-run}. */
  COMMANDS,
  /** A burst of transfers, measured after an earlier burst has warmed the nodes up. */
  BURST,
  /** Transfers without a pause, until the nodes' JIT compilers are nearly idle. */
  SUSTAINED,
  /**
   * A replay of the measured burst's transactions without bridge nodes, which shows what the chains
   * alone can carry. It implies {@link #BURST}.
   */
  BARE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
