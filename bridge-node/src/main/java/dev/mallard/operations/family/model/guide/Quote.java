package dev.mallard.operations.family.model.guide;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The current cost of a message or transfer, with warnings about anything that would delay or
 * prevent it.
 *
 * @param price the price; empty if the contracts would refuse the request, in which case a warning
 *     gives the reason
 * @param arrives the address on the destination of the token that the recipient gets; empty for
 *     messages
 * @param balance the sender's balance of the transferred token or, for a message, of the native
 *     token
 * @param allowance the sender's ERC-20 allowance for the TokenBridge or the route; empty if no
 *     approval is needed or no sender is given
 * @param balanceThere the token balance on the destination of the recipient or, if none is given,
 *     of the sender
 * @param limitSeconds how long the destination's rate limit would delay the payout; 0 for no delay
 * @param warnings the findings of any severity, which have the ids of {@link QuoteCode}s
 * @param transfer what to send; empty for a message, and for a token that cannot cross
 * @param route present for a transfer over a token route
 * @param gas present if the recipient lacks gas, and a listed gas pool can sell it
 * @param isDeposit whether the tokens leave their origin chain, or for a route, go to another chain
 *     than the one that locks them
 */
public record Quote(
    Optional<Price> price,
    Optional<BridgeAddress> arrives,
    Optional<BigInteger> balance,
    Optional<BigInteger> allowance,
    Optional<BigInteger> balanceThere,
    long limitSeconds,
    List<Finding> warnings,
    Optional<Transfer> transfer,
    Optional<Route> route,
    Optional<GasOffer> gas,
    boolean isDeposit) {
  /**
   * The codes of the failures that a user cannot override, because no transaction can be built from
   * the request.
   */
  private static final Set<QuoteCode> INCOMPLETE =
      Set.of(
          QuoteCode.RECIPIENT_INCOMPLETE, QuoteCode.SENDER_INCOMPLETE, QuoteCode.AMOUNT_TOO_SMALL);

  public Quote {
    warnings = List.copyOf(warnings);
  }

  /** Creates a quote without a route or an offer of gas. */
  public Quote(
      Optional<Price> price,
      Optional<BridgeAddress> arrives,
      Optional<BigInteger> balance,
      Optional<BigInteger> allowance,
      Optional<BigInteger> balanceThere,
      long limitSeconds,
      List<Finding> warnings,
      Optional<Transfer> transfer) {
    this(
        price,
        arrives,
        balance,
        allowance,
        balanceThere,
        limitSeconds,
        warnings,
        transfer,
        Optional.empty(),
        Optional.empty(),
        /* isDeposit= */ false);
  }

  /** Returns the quote of a message, which moves no token. */
  public static Quote ofMessage(
      Optional<Price> price, Optional<BigInteger> balance, List<Finding> warnings) {
    return new Quote(
        price,
        Optional.empty(),
        balance,
        Optional.empty(),
        Optional.empty(),
        0,
        warnings,
        Optional.empty());
  }

  /** Returns the quote of a gas purchase, whose offer has its price. */
  public static Quote ofPurchase(GasOffer offer) {
    return new Quote(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(offer),
        /* isDeposit= */ false);
  }

  /** Returns a quote without a price. */
  public static Quote refused(Finding reason) {
    return ofMessage(Optional.empty(), Optional.empty(), List.of(reason));
  }

  /** Returns a copy with one more warning after the others. */
  public Quote plus(Finding warning) {
    return with(Stream.concat(warnings.stream(), Stream.of(warning)).toList());
  }

  private Quote with(List<Finding> all) {
    return new Quote(
        price,
        arrives,
        balance,
        allowance,
        balanceThere,
        limitSeconds,
        all,
        transfer,
        route,
        gas,
        isDeposit);
  }

  /** Returns whether a warning has the code. */
  public boolean has(QuoteCode code) {
    return warnings.stream().anyMatch(warning -> warning.is(code));
  }

  /**
   * Returns a copy in which findings that refuse the request become risks, which the user can
   * override with {@code --accept}. A finding stays an error if no transaction can be built because
   * of it.
   */
  public Quote withOverrides() {
    if (price.isEmpty() && gas.isEmpty()) {
      return this;
    }
    return with(
        warnings.stream()
            .map(one ->
                one.fails() && INCOMPLETE.stream().noneMatch(one::is)
                    ? one.withSeverity(Severity.RISK)
                    : one)
            .toList());
  }

  /**
   * Returns a copy with further warnings. Of all warnings about a pause, only the first is kept,
   * and it is moved to the front.
   */
  public Quote withWarnings(List<Finding> further) {
    List<Finding> all = Stream.concat(warnings.stream(), further.stream()).toList();
    Predicate<Finding> isPause = warning -> warning.is(QuoteCode.PAUSED);
    return with(
        Stream.concat(all.stream().filter(isPause).limit(1), all.stream().filter(isPause.negate()))
            .distinct()
            .toList());
  }

  /**
   * The price of a message or transfer, in the smallest unit of the source's native token.
   *
   * @param value the value to send with the transaction: the fee, a reserve that is refunded if
   *     unused, and any native tokens that are transferred
   * @param storageDeposit the part of the fee that pays for a transfer's permanent record
   */
  public record Price(BigInteger fee, BigInteger value, Optional<BigInteger> storageDeposit) {
    /** Creates a price without a storage deposit. */
    public Price(BigInteger fee, BigInteger value) {
      this(fee, value, Optional.empty());
    }
  }

  /**
   * The amounts that a transfer sends and delivers.
   *
   * @param amount the requested amount without the dust, in the source's unit
   * @param dust the remainder that the destination cannot represent, which must not be sent
   * @param received the amount in the destination's unit; empty if that chain cannot be read
   * @param tokenText the arriving token in its chain's notation, if that is not hex
   */
  public record Transfer(
      BigInteger amount,
      BigInteger dust,
      Optional<BigInteger> received,
      Optional<String> tokenText,
      Optional<Call> call) {}

  /**
   * The terms of a transfer over a token route. The components are JSON fields.
   *
   * @param awaitsVerifier whether the payout would wait until the route's verifier account has
   *     confirmed that the transfer is genuine
   * @param trust a sentence that says whom the token's holders trust
   * @param refund a sentence that says how a failed transfer is refunded
   */
  public record Route(BridgeAddress address, boolean awaitsVerifier, String trust, String refund) {}

  /**
   * A gas pool's offer of the destination's native token. The components are JSON fields.
   *
   * @param amount in the destination's wei; the other amounts are in the source's
   * @param price the sponsor's price, which is refunded if the purchase fails
   * @param fee the fee of the purchase's message
   * @param value the value to send: the price, the fee, and a reserve that is refunded if unused
   * @param total the price, the fee, and an estimate of the transaction's gas
   */
  public record GasOffer(
      BridgeAddress pool,
      BigInteger amount,
      BigInteger price,
      BigInteger fee,
      BigInteger value,
      BigInteger total) {}

  /**
   * The arguments of {@code TokenBridge.send} for a recipient whose address has more than 20 bytes
   * ([AVM-7]). The data is in hex.
   */
  public record Call(BridgeAddress recipient, long callGas, String data) {}
}
