package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The solvency and governance of one connection. Amounts are in each token's smallest unit on its
 * origin chain.
 *
 * @param covers the escrow on each chain, compared with the stake that can be slashed for it
 * @param shortfalls the tokens that are not fully backed; an acknowledged one is no mismatch
 * @param findings an error for each inconsistency, an unverified finding for each check that could
 *     not be decided, and a warning for each weakness
 * @param routes the listed token routes' contracts on both chains
 * @param routeVerdicts those of the findings that concern only a token route, by its contract
 */
public record AuditReport(
    List<Chain> chains,
    List<StreamProgress> streams,
    List<Token> tokens,
    List<EscrowCover> covers,
    List<Shortfall> shortfalls,
    List<Finding> findings,
    List<RouteReport> routes,
    List<RouteVerdict> routeVerdicts) {
  public AuditReport {
    chains = List.copyOf(chains);
    streams = List.copyOf(streams);
    tokens = List.copyOf(tokens);
    covers = List.copyOf(covers);
    shortfalls = List.copyOf(shortfalls);
    findings = List.copyOf(findings);
    routes = List.copyOf(routes);
    routeVerdicts = List.copyOf(routeVerdicts);
  }

  /** Returns a sentence for each inconsistency; none if the bridge is solvent and genuine. */
  public List<String> mismatches() {
    return Finding.sentences(findings, Severity.ERROR);
  }

  public List<String> unverified() {
    return Finding.sentences(findings, Severity.UNVERIFIED);
  }

  public List<String> warnings() {
    return Finding.sentences(findings, Severity.WARNING);
  }

  /** Returns the mismatches and undecided checks that do not concern only a token route. */
  public List<Finding> tokenBridgeFailures() {
    return findings.stream()
        .filter(Finding::fails)
        .filter(one -> routeVerdicts.stream().noneMatch(route -> route.findings().contains(one)))
        .toList();
  }

  /** Returns whether every check was decided, and none found a mismatch. */
  public boolean isOk() {
    return findings.stream().noneMatch(Finding::fails);
  }

  /** Returns the name of one of the two audited chains for reports. */
  public String label(RsmId id) {
    return chain(id).label();
  }

  /** Returns the summary of one of the two audited chains. */
  public Chain chain(RsmId id) {
    return chains.stream().filter(chain -> chain.id().equals(id)).findFirst().orElseThrow();
  }

  /** Returns a copy of this report with further findings. */
  public AuditReport with(List<Finding> more) {
    return new AuditReport(
        chains,
        streams,
        tokens,
        covers,
        shortfalls,
        Stream.concat(findings.stream(), more.stream()).toList(),
        routes,
        routeVerdicts);
  }

  /**
   * The state of one chain of the connection at the audited block.
   *
   * @param stake the current validator set's stake, in 10^-18 native tokens; from version 2 on
   *     without slashed stake
   * @param stakeFloor the stake below which no epoch starts; empty in version 1
   * @param remoteSetExpiry when the Inbox stops trusting the remote validator set; empty if it has
   *     none
   * @param code the comparison of each EVM contract with the releases; empty for other families
   * @param freeSlots how many more arrivals can be delayed, on a chain that bounds them ([AVM-8])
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
      List<CodeCheck> code,
      Governance governance,
      ValidatorSource validatorSource,
      Optional<Long> freeSlots,
      String nativeUnit,
      String label,
      String title) {
    public Chain {
      roles = List.copyOf(roles);
      code = List.copyOf(code);
    }

    /** Formats an amount of the chain's native token, given with 18 decimals on every family. */
    public String format(BigInteger wei) {
      return Currency.EVM.withSymbol(nativeUnit).exact(wei);
    }

    /**
     * Formats an amount of the chain's native token, given with 18 decimals, and rounds it down as
     * {@link Currency#balance} describes.
     */
    public String formatRounded(BigInteger wei) {
      return Currency.EVM.withSymbol(nativeUnit).balance(wei);
    }
  }

  /**
   * Where a chain's bridge validators get their weight.
   *
   * @param trust a sentence on who can change the weights; empty with bonds
   */
  public record ValidatorSource(StakeCoverage coverage, Optional<String> trust) {}

  /**
   * The administrator and the guardian of a contract. An address is zero if that role has ended.
   */
  public record Roles(
      String contract,
      BridgeAddress admin,
      boolean isCouncil,
      BridgeAddress guardian,
      Optional<Display> display) {
    /** The two accounts in the notation of a chain that does not write them in hex. */
    public record Display(String admin, String guardian) {}
  }

  /**
   * The kinds of amounts in flight: amounts that are locked in escrow on the origin chain, but do
   * not currently exist as wrapped tokens.
   */
  public enum InFlight {
    /** Transfers that the destination has not executed. */
    TRANSFERS,
    /** Refunds of failed transfers that have not yet reached the sender's chain. */
    REFUNDS,
    /**
     * Refunds whose execution failed on the sender's chain, or found too little escrow, and which
     * are kept for a retry.
     */
    RETRIES,
    /** Delayed payouts of the wrapped token, which are not minted yet. */
    DELAYED,
    /** Transfers and refunds whose payout was cancelled, and whose amount can still be claimed. */
    CLAIMS
  }

  /**
   * The balances of a token on its origin chain.
   *
   * @param address the token's address; zero for the native token
   * @param asset its id, on a chain that numbers its tokens
   * @param escrow the amount held for the other chain of this connection
   * @param voidPayouts the amount of delayed payouts that will never be paid because of a rewind;
   *     it returns to the escrow when they are cancelled
   * @param delayed the amount of delayed payouts, from any chain, that are already deducted from
   *     the escrow but not yet paid
   * @param otherEscrow the amount held for third chains
   * @param balance the TokenBridge's balance; zero if the token does not report it
   * @param balanceFailure why the token does not report it
   * @param issuerAction what the issuer has done to that balance, if the chain shows it
   */
  public record Origin(
      RsmId chain,
      BridgeAddress address,
      Optional<String> asset,
      BigInteger escrow,
      BigInteger voidPayouts,
      BigInteger delayed,
      BigInteger otherEscrow,
      BigInteger balance,
      Optional<String> balanceFailure,
      Optional<RateLimit> limit,
      Optional<TokenAccounts.IssuerAction> issuerAction) {
    /** Returns the minimum balance that the TokenBridge must hold. */
    public BigInteger owed() {
      return escrow.add(voidPayouts).add(delayed).add(otherEscrow);
    }

    /** Returns whether the TokenBridge owes tokens, and its balance is unknown. */
    public boolean hasUnverifiedBalance() {
      return balanceFailure.isPresent() && owed().signum() > 0;
    }

    private BigInteger missing() {
      return balanceFailure.isPresent()
          ? BigInteger.ZERO
          : owed().subtract(balance).max(BigInteger.ZERO);
    }

    /** Returns how much of what it owes the TokenBridge is known to be unable to pay. */
    public BigInteger shortfall() {
      boolean isFrozen = issuerAction.equals(Optional.of(TokenAccounts.IssuerAction.FROZEN));
      return isFrozen ? owed() : missing();
    }
  }

  /**
   * The wrapped form of a token on the other chain of the connection.
   *
   * @param address the wrapped token's address; empty if none is registered
   */
  public record Wrapped(
      RsmId chain,
      Optional<BridgeAddress> address,
      Optional<String> asset,
      BigInteger supply,
      Optional<RateLimit> limit) {}

  /**
   * The balance sheet of one token on a connection: its escrow on the origin chain, its wrapped
   * supply on the other chain, and the amounts in flight between them.
   *
   * @param symbol the wrapped token's symbol, or the origin address if there is no wrapped token
   * @param decimals the decimals of all amounts, or 0 if there is no wrapped token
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
     * Returns by how much the escrow exceeds the wrapped supply plus the amounts in flight. Delayed
     * payouts that were undone after a forgery count as escrow. The result should be zero; a forged
     * payout makes it negative, and a transfer that was neither paid nor refunded makes it
     * positive.
     */
    public BigInteger difference() {
      return origin
          .escrow()
          .add(origin.voidPayouts())
          .subtract(wrapped.supply())
          .subtract(inFlightTotal());
    }

    /**
     * Returns how much of what holders are owed in this token has no backing. That is the escrow's
     * deficit (a negative {@link #difference}), plus what the TokenBridge's balance lacks of what
     * it owes. Deposits and redemptions do not change it. A balance that is frozen or unknown does
     * not count as missing.
     */
    public BigInteger unbacked() {
      return origin.missing().add(difference().negate().max(BigInteger.ZERO));
    }

    public TokenId id() {
      return new TokenId(origin.chain(), origin.address());
    }

    /** Formats an amount in whole tokens, without rounding. */
    public String format(BigInteger amount) {
      return metadata().format(amount);
    }

    /** Returns the wrapped token's symbol and decimals, which are unknown without one. */
    public TokenMetadata metadata() {
      return wrapped.address().isEmpty()
          ? TokenMetadata.UNKNOWN
          : new TokenMetadata("", symbol, OptionalInt.of(decimals));
    }
  }
}
