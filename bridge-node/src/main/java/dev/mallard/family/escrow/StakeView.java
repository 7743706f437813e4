package dev.mallard.family.escrow;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * What one chain shows of the stake behind its connections. Stakes are in their own chain's
 * smallest unit.
 */
public interface StakeView {
  /** A validator in a set. */
  record Member(BridgeAddress key, BigInteger stake) {}

  /** A remote validator set that an Inbox trusts, with the stake that a certificate needs. */
  record Trusted(BigInteger epoch, List<Member> members, BigInteger quorum) {}

  RsmId id();

  /** Returns the decimals of the native token, in which validators post bonds. */
  int decimals();

  /** Returns empty if the Inbox has no set of that chain, or an expired one. */
  Optional<Trusted> trusted(RsmId remote) throws IOException;

  /** Returns whether a staking module holds the stake, so that the bridge cannot slash it. */
  boolean hasStakingModule() throws IOException;

  /**
   * Returns this chain's set of an epoch, or empty if it is no longer stored. A future epoch has no
   * members.
   */
  Optional<List<Member>> members(BigInteger epoch) throws IOException;

  /** Returns the stake in one of this chain's sets that is already slashed. */
  BigInteger slashed(Trusted set) throws IOException;

  /** Returns whether a forgery towards that chain can be reported here. */
  boolean takesReports(RsmId remote) throws IOException;

  /**
   * Returns the centre of the allowed message prices, in 10^-18 native tokens per gas; zero if it
   * is not set.
   */
  BigInteger priceCentre(RsmId remote) throws IOException;
}
