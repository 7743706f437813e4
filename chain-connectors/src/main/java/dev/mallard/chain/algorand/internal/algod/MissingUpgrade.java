package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.Printable;
import java.util.Optional;

/**
 * A consensus upgrade that the network has approved, and that an algod does not support. Algod
 * reports it from the end of the vote, which is at least 10,000 rounds before the switch.
 *
 * @param version the name of the new protocol, which is a URL
 * @param round the first round of the new protocol, which this algod never reaches
 */
public record MissingUpgrade(String version, long round) {
  public static final String REMEDY = "install a release of algod that supports it";

  /** Describes the problem in a sentence that begins with "it", meaning the algod. */
  public String detail() {
    return "it does not support the consensus upgrade to "
        + version
        + ", and stops before round "
        + round;
  }

  static Optional<MissingUpgrade> in(Json status) {
    return !status.has("next-version-supported") || status.isTrue("next-version-supported")
        ? Optional.empty()
        : Optional.of(
            new MissingUpgrade(
                Printable.of(status.text("next-version")), status.uint63("next-version-round")));
  }
}
