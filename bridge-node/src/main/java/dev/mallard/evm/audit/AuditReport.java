package dev.mallard.evm.audit;

import dev.mallard.config.Amounts;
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
 * @param covers the escrow on each chain, beside the stake that can be slashed for it
 * @param mismatches one sentence each; empty if the bridge is solvent and its streams are genuine
 * @param warnings weaknesses of the deployment, which are no mismatch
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

  /** The same report with findings from another source than the chains. */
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
   * One side, at the block that was read.
   *
   * @param stake of the current validator set, in wei; from version 2 on without slashed stake
   * @param stakeFloor below which no epoch starts; empty in version 1
   * @param remoteSetExpiry when the Inbox stops trusting the other chain's set; empty if it has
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

  /** Who administers and guards a contract; the zero address if the role has ended. */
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
   * A token on its origin chain.
   *
   * @param address zero for the native token
   * @param escrow held for the other chain of this connection
   * @param voidPayouts forged payouts that are void, and return to the escrow when cancelled
   * @param delayed payouts that have left the escrow and still wait, from any chain
   * @param otherEscrow held for other chains
   * @param balance what the TokenBridge holds; zero if the token does not say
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
    /** What the TokenBridge must hold at least. */
    public BigInteger owed() {
      return escrow.add(voidPayouts).add(delayed).add(otherEscrow);
    }
  }

  /**
   * The same token on the other chain.
   *
   * @param address empty if no wrapped token is registered
   */
  public record Wrapped(
      RsmId chain, Optional<BridgeAddress> address, BigInteger supply, Optional<RateLimit> limit) {}

  /**
   * The balance of one token over both directions.
   *
   * @param symbol as the wrapped token has it, or else the origin address
   * @param decimals 0 if there is no wrapped token
   * @param inFlight a kind that is absent is zero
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

    /** The amount of one kind. */
    public BigInteger inFlight(InFlight kind) {
      return inFlight.getOrDefault(kind, BigInteger.ZERO);
    }

    /** The amount of all kinds. */
    public BigInteger inFlightTotal() {
      return inFlight.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** The escrow less all that it backs: negative after a forgery, positive after a loss. */
    public BigInteger difference() {
      return origin
          .escrow()
          .add(origin.voidPayouts())
          .subtract(wrapped.supply())
          .subtract(inFlightTotal());
    }

    /** An amount in whole tokens, exactly. */
    public String format(BigInteger amount) {
      return Amounts.format(amount, decimals);
    }
  }
}
