package dev.mallard.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The escrow that one chain holds for another, beside the stake that the other chain's validators
 * would lose by taking it with a forgery. The components are fields of {@code /v1/escrow}.
 *
 * @param chain holds the escrow
 * @param remote the chain whose validators could take it
 * @param slashableStake the least that a quorum would lose, in wei of the remote chain; empty if
 *     that is unknown, or if no quorum exists
 * @param comparison of the native token's escrow; empty unless stake is slashable and a rate is
 *     known
 */
public record EscrowCover(
    RsmId chain,
    RsmId remote,
    List<Holding> escrow,
    Basis basis,
    Optional<BigInteger> slashableStake,
    Optional<Comparison> comparison) {
  public EscrowCover {
    escrow = List.copyOf(escrow);
  }

  /** Why the slashable stake is what it is. */
  public enum Basis {
    /** The quorum of the trusted set, less the bonds that were slashed already. */
    BONDS,
    /** A staking module holds the stake, so nothing can be slashed. */
    STAKING_MODULE,
    /** A ledger has no bonds. */
    LEDGER,
    /** The remote Outbox does not know this chain's Inbox yet, so no forgery can be reported. */
    NOT_REPORTABLE,
    /** The remote registry does not have the trusted set, so its keys have no bonds. */
    FOREIGN_SET,
    /** The Inbox has no set of the remote chain, or an expired one, and accepts nothing. */
    NO_TRUSTED_SET,
    /** The remote chain's file is missing. */
    UNKNOWN
  }

  /** Where an exchange rate comes from. */
  public enum RateSource {
    /** The ratio of both Outboxes' reference prices for messages, which administrators set. */
    MESSAGE_PRICES,
    /** The user gave it. */
    GIVEN
  }

  /**
   * The escrow of one token.
   *
   * @param address zero for the native token
   * @param amount in the smallest unit
   */
  public record Holding(BridgeAddress address, String symbol, int decimals, BigInteger amount) {}

  /**
   * The native token's escrow in the unit of the stake.
   *
   * @param rate native tokens of the remote chain that one of this chain is worth
   * @param escrowValue in wei of the remote chain
   * @param isCovered whether that is at most the slashable stake; other tokens are not counted
   */
  public record Comparison(
      BigDecimal rate, RateSource rateSource, BigInteger escrowValue, boolean isCovered) {}

  /**
   * The escrow of all connections that a node knows.
   *
   * @param isComplete false if connections or tokens may be missing
   */
  public record Overview(List<EscrowCover> connections, boolean isComplete) {
    public Overview {
      connections = List.copyOf(connections);
    }
  }
}
