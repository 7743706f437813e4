package dev.mallard.operations.family.model.trust;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;

/**
 * A remote validator set as an Inbox stores it. It may be forged, so no value is validated.
 *
 * @param end the last second in which the Inbox trusts it
 */
public record TrustedSet(BigInteger epoch, BigInteger end, ValidatorSet validators) {
  /**
   * The most attempts to read a validator set. A reader starts over if the Inbox has switched to
   * another set between two of its requests.
   */
  public static final int READS_MAX = 10;

  /** Returns the error of a reader that could not get a consistent set from a chain's Inbox. */
  public static IOException keepsChanging(RsmId chain) {
    return new IOException(
        "the Inbox of "
            + chainLabel(chain)
            + " changed its validator set during the check: try again");
  }

  /** Returns the form in which an Inbox stores a well-formed set. */
  public static TrustedSet of(BigInteger epoch, BigInteger end, StakeTable table) {
    return new TrustedSet(epoch, end, ValidatorSet.of(table));
  }

  /** Returns whether the keys, stakes and fault bounds are those of a table. */
  public boolean matches(StakeTable table) {
    return validators.equals(ValidatorSet.of(table));
  }

  public boolean isExpiredAt(Instant time) {
    return BigInteger.valueOf(time.getEpochSecond()).compareTo(end) > 0;
  }
}
