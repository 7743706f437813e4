package dev.mallard.testnet.bench.chains;

import java.util.Locale;

/** A part of a round on real chains, in the order in which the parts run. */
public enum Part {
  /** The nodes' CPU time from start to ready. */
  START,
  /** The time of {@code status} and of {@code transfer --dry-run}. */
  COMMANDS,
  /** The second of two bursts. */
  BURST,
  /** Load without a pause, until compilation has settled. */
  SUSTAINED,
  /** The second burst again, without nodes. It implies {@link #BURST}. */
  BARE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
