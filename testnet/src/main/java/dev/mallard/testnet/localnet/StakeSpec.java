package dev.mallard.testnet.localnet;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stakes of all chains' validators as people write them: {@code 40,30,20,10/25,25,25,25}.
 *
 * @param chains for each chain the stakes of its validators, in index order
 */
public record StakeSpec(List<List<BigInteger>> chains) {
  /** Validators of a chain at the most: each is a process of its own on this machine. */
  public static final int VALIDATORS_MAX = 19;

  /** What the chains have unless told otherwise; further ones have what the last one has. */
  private static final List<String> DEFAULTS = List.of("40,30,20,10", "25,25,25,25", "40,30,30");

  /** Largest stake: the registry contract keeps 96 bits. */
  private static final int STAKE_BITS_MAX = 90;

  public StakeSpec {
    chains = chains.stream().map(List::copyOf).toList();
  }

  /** The stakes that so many chains have unless told otherwise. */
  public static String usual(int chains) {
    List<String> stakes = new ArrayList<>();
    for (int i = 0; i < chains; i++) {
      stakes.add(DEFAULTS.get(Math.min(i, DEFAULTS.size() - 1)));
    }
    return String.join("/", stakes);
  }

  /**
   * Reads the form above; IllegalArgumentException names the value and what is allowed.
   *
   * @param chains how many there are
   */
  public static StakeSpec parse(String text, int chains) {
    String[] parts = text.split("/", -1);
    if (parts.length != chains) {
      throw new IllegalArgumentException(
          "--stakes '"
              + text
              + "' has the stakes of "
              + parts.length
              + (parts.length == 1 ? " chain" : " chains")
              + ", and there are "
              + chains
              + "; write "
              + usual(chains));
    }
    return new StakeSpec(Stream.of(parts).map(StakeSpec::chain).toList());
  }

  private static List<BigInteger> chain(String text) {
    List<BigInteger> stakes = new ArrayList<>();
    for (String item : text.split(",", -1)) {
      String trimmed = item.trim();
      if (!trimmed.matches("[0-9]{1,30}")) {
        throw new IllegalArgumentException(
            "--stakes: '" + item + "' is no stake; write whole numbers, as in " + usual(2));
      }
      BigInteger stake = new BigInteger(trimmed);
      if (stake.signum() == 0 || stake.bitLength() > STAKE_BITS_MAX) {
        throw new IllegalArgumentException(
            "--stakes: " + item + " is not between 1 and 2^" + STAKE_BITS_MAX);
      }
      stakes.add(stake);
    }
    if (stakes.size() > VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "--stakes: "
              + stakes.size()
              + " validators of one chain; this machine runs a process for each, at most "
              + VALIDATORS_MAX);
    }
    return stakes;
  }

  /** The form that {@link #parse} reads. */
  @Override
  public String toString() {
    return chains.stream().map(StakeSpec::text).collect(Collectors.joining("/"));
  }

  /** One chain's part of it. */
  static String text(List<BigInteger> stakes) {
    return stakes.stream().map(BigInteger::toString).collect(Collectors.joining(","));
  }
}
