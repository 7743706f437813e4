package dev.mallard.operations.family.model.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The escrow that one chain holds for another, compared with the stake that the other chain's
 * validators would lose by stealing it with a forgery. The components are JSON fields of {@code
 * /v1/escrow}.
 *
 * @param chain the chain that holds the escrow
 * @param remote the chain whose validators could steal it
 * @param slashableStake the least stake that a forging quorum would lose, in wei of the remote
 *     chain; empty if that is unknown, or if the Inbox accepts no certificates
 * @param comparison the native token's escrow, valued against that stake; empty unless stake is
 *     slashable and an exchange rate is known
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

  /**
   * Tells how the slashable stake was computed, or why no stake can be slashed or the amount is
   * unknown.
   */
  public enum Basis {
    /**
     * Bonds can be slashed. The slashable stake is the stake that a certificate needs in the
     * validator set that the Inbox trusts, minus the bonds that were already slashed.
     */
    BONDS,
    /** A staking module holds the stake, so nothing can be slashed. */
    STAKING_MODULE,
    /** The remote chain is a system without contracts, such as etcd, and has no bonds. */
    LEDGER,
    /**
     * The remote Outbox does not know this chain's Inbox yet, so a forgery cannot be reported
     * there, and no stake can be slashed for it.
     */
    NOT_REPORTABLE,
    /**
     * The validator set that the Inbox trusts is not the one that the remote chain's StakeRegistry
     * has for that epoch. The slashable stake is reported as zero.
     */
    FOREIGN_SET,
    /**
     * The Inbox has no validator set of the remote chain, or an expired one, and accepts no
     * deliveries.
     */
    NO_TRUSTED_SET,
    /**
     * The slashable stake cannot be read, because the chain file of the remote chain is missing, or
     * that chain no longer stores the set.
     */
    UNKNOWN
  }

  /** The origin of an exchange rate. */
  public enum RateSource {
    /**
     * The exchange rate is inferred from the message prices that the two chains' administrators
     * have set: it is the ratio of the centres of the two Outboxes' allowed price ranges.
     */
    MESSAGE_PRICES,
    /** The user supplied the rate. */
    GIVEN
  }

  /**
   * The escrow of one token.
   *
   * @param address the token's address; zero for the native token
   * @param amount the escrowed amount, in the token's smallest unit
   * @param asset the token's id, on a chain that numbers its assets
   */
  public record Holding(
      BridgeAddress address,
      String symbol,
      int decimals,
      BigInteger amount,
      Optional<String> asset) {
    public Holding(BridgeAddress address, String symbol, int decimals, BigInteger amount) {
      this(address, symbol, decimals, amount, Optional.empty());
    }
  }

  /**
   * The native token's escrow, converted to the currency of the remote stake.
   *
   * @param rate the value of one native token of this chain, in native tokens of the remote chain
   * @param escrowValue the value of the escrow, in wei of the remote chain
   * @param isCovered whether that value is at most the slashable stake; other tokens are not
   *     counted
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
