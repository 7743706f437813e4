package dev.mallard.testnet.harness.state;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The validator stakes of all chains, written on the command line as {@code
 * 40,30,20,10/25,25,25,25}.
 *
 * @param chains for each chain, the stakes of its validators in index order
 */
public record StakeSpec(List<List<BigInteger>> chains) {
  /** The maximum number of validators per chain, limited because each runs as a local process. */
  public static final int VALIDATORS_MAX = 19;

  /** The only stakes of a Besu chain, since QBFT gives each validator one vote. */
  static final String BESU = "1,1,1,1";

  /**
   * The default validator stakes, one string per chain. A network with more chains uses the last
   * string for the rest.
   */
  private static final List<String> DEFAULTS = List.of("40,30,20,10", "25,25,25,25", "40,30,30");

  /**
   * The maximum bit length of a stake. It stays below the 96 bits in which the StakeRegistry stores
   * a stake.
   */
  private static final int STAKE_BITS_MAX = 90;

  public StakeSpec {
    chains = chains.stream().map(List::copyOf).toList();
  }

  /** Returns the default stakes for the given number of chains, in command-line form. */
  public static String defaults(int chains) {
    return defaults(Collections.nCopies(chains, ChainFamily.EVM));
  }

  /** Returns the default stakes for chains of the given families, in command-line form. */
  public static String defaults(List<ChainFamily> chains) {
    List<String> stakes = new ArrayList<>();
    for (int i = 0; i < chains.size(); i++) {
      stakes.add(
          chains.get(i) == ChainFamily.BESU
              ? BESU
              : DEFAULTS.get(Math.min(i, DEFAULTS.size() - 1)));
    }
    return String.join("/", stakes);
  }

  /**
   * Parses stakes in command-line form, such as {@code 40,30,30/1,1}.
   *
   * @param chains the expected number of chains
   * @throws IllegalArgumentException if the text is invalid; the message names the value and the
   *     allowed form
   */
  public static StakeSpec parse(String text, int chains) {
    return parse(text, Collections.nCopies(chains, ChainFamily.EVM));
  }

  /** Parses the stakes of chains of the given families. An error suggests their default stakes. */
  public static StakeSpec parse(String text, List<ChainFamily> chains) {
    String[] parts = text.split("/", -1);
    if (parts.length != chains.size()) {
      throw new IllegalArgumentException(
          "--stakes '"
              + text
              + "' has the stakes of "
              + parts.length
              + (parts.length == 1 ? " chain" : " chains")
              + ", but the network has "
              + chains.size()
              + "; write "
              + defaults(chains));
    }
    return new StakeSpec(Stream.of(parts).map(StakeSpec::chain).toList());
  }

  private static List<BigInteger> chain(String text) {
    List<BigInteger> stakes = new ArrayList<>();
    for (String item : text.split(",", -1)) {
      String trimmed = item.trim();
      if (!trimmed.matches("[0-9]{1,30}")) {
        throw new IllegalArgumentException(
            "--stakes: '"
                + item
                + "' is not a valid stake; write whole numbers, as in "
                + defaults(2));
      }
      BigInteger stake = new BigInteger(trimmed);
      if (stake.signum() == 0 || stake.bitLength() > STAKE_BITS_MAX) {
        throw new IllegalArgumentException(
            "--stakes: " + item + " must be at least 1 and below 2^" + STAKE_BITS_MAX);
      }
      stakes.add(stake);
    }
    if (stakes.size() > VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "--stakes: "
              + stakes.size()
              + " validators are too many for one chain, as each runs as a local process; give at"
              + " most "
              + VALIDATORS_MAX);
    }
    return stakes;
  }

  /** Returns the stakes in the form that {@link #parse} reads. */
  @Override
  public String toString() {
    return chains.stream().map(StakeSpec::text).collect(Collectors.joining("/"));
  }

  /** Formats one chain's stakes as a comma-separated list. */
  public static String text(List<BigInteger> stakes) {
    return stakes.stream().map(BigInteger::toString).collect(Collectors.joining(","));
  }
}
