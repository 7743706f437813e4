package dev.mallard.evm.audit;

import dev.mallard.config.input.Amounts;
import dev.mallard.evm.client.RateLimit;
import dev.mallard.evm.message.StreamProgress;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.Governance;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The solvency and governance of one connection. Amounts are in each token's smallest unit.
 *
 * @param covers the escrow on each chain, compared with the stake that can be slashed for it
 * @param mismatches one sentence for each inconsistency; empty if the bridge is solvent and its
 *     streams are genuine
 * @param warnings weaknesses of the deployment that are not inconsistencies
 */
public record AuditReport(
    List<Chain> chains,
    List<StreamProgress> streams,
    List<Token> tokens,
    List<EscrowCover> covers,
    List<String> mismatches,
    List<String> warnings) {
  public AuditReport {
    chains = List.copyOf(chains);
    streams = List.copyOf(streams);
    tokens = List.copyOf(tokens);
    covers = List.copyOf(covers);
    mismatches = List.copyOf(mismatches);
    warnings = List.copyOf(warnings);
  }

  /**
   * Returns a copy of this report with additional faults and warnings that were not read from the
   * chains.
   */
  public AuditReport with(List<StreamFault> faults, List<String> moreWarnings) {
    return new AuditReport(
        chains,
        streams,
        tokens,
        covers,
        Stream.concat(mismatches.stream(), faults.stream().map(StreamFault::text)).toList(),
        Stream.concat(warnings.stream(), moreWarnings.stream()).toList());
  }

  /**
   * The state of one chain of the connection at the audited block.
   *
   * @param stake the current validator set's stake, in wei; from version 2 on without slashed stake
   * @param stakeFloor the stake below which no epoch starts; empty in version 1
   * @param remoteSetExpiry when the Inbox stops trusting the remote validator set; empty if it has
   *     none
   */
  public record Chain(
      RsmId id,
      long block,
      Instant time,
      long epoch,
      int validators,
      BigInteger stake,
      Optional<BigInteger> stakeFloor,
      Optional<Instant> remoteSetExpiry,
      List<Roles> roles,
      Governance governance) {
    public Chain {
      roles = List.copyOf(roles);
    }
  }

  /**
   * The administrator and the guardian of a contract. An address is zero if that role has ended.
   */
  public record Roles(
      String contract, BridgeAddress admin, boolean isCouncil, BridgeAddress guardian) {}

  /** Why tokens that the escrow backs are not part of the wrapped supply. */
  public enum InFlight {
    /** Transfers that the destination has not executed. */
    TRANSFERS,
    /** Refunds that have not reached the source. */
    REFUNDS,
    /** Refunds that failed on the source, and are kept for a retry. */
    RETRIES,
    /** Delayed payouts of the wrapped token, which are not minted yet. */
    DELAYED,
    /** Cancelled transfers and refunds that can still be claimed. */
    CLAIMS
  }

  /**
   * The balances of a token on its origin chain.
   *
   * @param address the token's address; zero for the native token
   * @param escrow the amount held for the other chain of this connection
   * @param voidPayouts the amount of forged payouts that are void, and return to the escrow when
   *     cancelled
   * @param delayed the amount of delayed payouts, from any chain, that have left the escrow and are
   *     not yet paid
   * @param otherEscrow the amount held for third chains
   * @param balance the TokenBridge's balance; zero if the token does not report it
   */
  public record Origin(
      RsmId chain,
      BridgeAddress address,
      BigInteger escrow,
      BigInteger voidPayouts,
      BigInteger delayed,
      BigInteger otherEscrow,
      BigInteger balance,
      Optional<RateLimit> limit) {
    /** Returns the minimum balance that the TokenBridge must hold. */
    public BigInteger owed() {
      return escrow.add(voidPayouts).add(delayed).add(otherEscrow);
    }
  }

  /**
   * The wrapped form of a token on the other chain of the connection.
   *
   * @param address the wrapped token's address; empty if none is registered
   */
  public record Wrapped(
      RsmId chain, Optional<BridgeAddress> address, BigInteger supply, Optional<RateLimit> limit) {}

  /**
   * The balance sheet of one token over both directions.
   *
   * @param symbol the wrapped token's symbol, or the origin address if there is no wrapped token
   * @param decimals the wrapped token's decimals, or 0 if there is no wrapped token
   * @param inFlight the amounts in flight by kind; an absent kind is zero
   */
  public record Token(
      String symbol,
      int decimals,
      Origin origin,
      Wrapped wrapped,
      Map<InFlight, BigInteger> inFlight) {
    public Token {
      inFlight = Map.copyOf(inFlight);
    }

    /** Returns the amount in flight of one kind. */
    public BigInteger inFlight(InFlight kind) {
      return inFlight.getOrDefault(kind, BigInteger.ZERO);
    }

    public BigInteger inFlightTotal() {
      return inFlight.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    }

    /**
     * Returns the escrow minus everything that it backs. The result is negative after a forgery,
     * and positive after a lost transfer.
     */
    public BigInteger difference() {
      return origin
          .escrow()
          .add(origin.voidPayouts())
          .subtract(wrapped.supply())
          .subtract(inFlightTotal());
    }

    /** Formats an amount in whole tokens, without rounding. */
    public String format(BigInteger amount) {
      return Amounts.format(amount, decimals);
    }
  }
}
