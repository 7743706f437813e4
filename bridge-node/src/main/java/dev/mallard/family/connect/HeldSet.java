package dev.mallard.family.connect;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/**
 * A remote validator set as an Inbox stores it. It may be forged, so no value is validated.
 *
 * @param end the last second in which the Inbox trusts it
 */
public record HeldSet(BigInteger epoch, BigInteger end, Members members) {
  /**
   * How often a reader starts over because the Inbox has adopted another set between two requests.
   */
  public static final int READS_MAX = 10;

  /** Returns the error of a reader that could not get a consistent set from a chain's Inbox. */
  public static IOException keepsChanging(RsmId chain) {
    return new IOException(
        "the Inbox of chain " + chain + " changed its validator set during the check: try again");
  }

  /** The keys, stakes and fault bounds of a validator set. */
  public record Members(
      List<BridgeAddress> keys, List<BigInteger> stakes, BigInteger u, BigInteger r) {
    public static Members of(StakeTable table) {
      return new Members(
          table.validators().stream().map(Validator::key).toList(),
          table.stakes().stream().map(Stake::units).toList(),
          table.faultModel().u().units(),
          table.faultModel().r().units());
    }
  }
}
