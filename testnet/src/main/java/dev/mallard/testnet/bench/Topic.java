package dev.mallard.testnet.bench;

import java.util.Locale;

/** The groups of experiments, by their names on the command line. */
public enum Topic {
  SIZES,
  REPLICAS,
  OVERLOAD,
  NIC,
  WAN,
  STAKE,
  CRASHED,
  FALSE_ACKS,
  SERIES,
  CHAINS;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
