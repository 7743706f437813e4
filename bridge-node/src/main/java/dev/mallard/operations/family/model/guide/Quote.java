package dev.mallard.operations.family.model.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
    List<Warning> warnings,
    Optional<Transfer> transfer,
    Optional<Route> route,
    Optional<GasOffer> gas,
    boolean isDeposit) {
  /** The refusals of a request from which no transaction can be built. */
  private static final Set<String> INCOMPLETE =
      Set.of(Warning.RECIPIENT_INCOMPLETE, Warning.SENDER_INCOMPLETE, Warning.AMOUNT_TOO_SMALL);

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
      List<Warning> warnings,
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
      Optional<Price> price, Optional<BigInteger> balance, List<Warning> warnings) {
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
  public static Quote refused(Warning reason) {
    return ofMessage(Optional.empty(), Optional.empty(), List.of(reason));
  }

  /** Returns a copy with one more warning after the others. */
  public Quote plus(Warning warning) {
    return with(Stream.concat(warnings.stream(), Stream.of(warning)).toList());
  }

  private Quote with(List<Warning> all) {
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
  public boolean has(String code) {
    return warnings.stream().anyMatch(warning -> warning.code().equals(code));
  }

  /** Returns a copy whose refusals a holder can accept, if there is a transaction to send. */
  public Quote withOverrides() {
    if (price.isEmpty() && gas.isEmpty()) {
      return this;
    }
    return with(
        warnings.stream()
            .map(one ->
                one.isFatal() && !INCOMPLETE.contains(one.code())
                    ? Warning.risk(one.code(), one.text(), one.remedy())
                    : one)
            .toList());
  }

  /** Returns a copy with further warnings. A pause comes first, and only once. */
  public Quote withWarnings(List<Warning> further) {
    List<Warning> all = Stream.concat(warnings.stream(), further.stream()).toList();
    Predicate<Warning> isPause = warning -> warning.code().equals(StreamWarning.PAUSED);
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
   * @param awaitsVerifier whether the payout would wait for the route's verifier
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
   * The arguments of {@code TokenBridge.send} that carry a longer address ([AVM-7]), with the data
   * in hex.
   */
  public record Call(BridgeAddress recipient, long callGas, String data) {}

  /**
   * A problem that the sender should know about before sending.
   *
   * @param code a machine-readable identifier of the problem
   * @param isFatal whether it refuses the message or transfer
   * @param isAcceptable whether the sender can override that refusal by naming its code
   */
  public record Warning(
      String code, String text, String remedy, boolean isFatal, boolean isAcceptable) {
    /** The warning code for an escrow that has less than it owes, or than a transfer needs. */
    public static final String ESCROW_SHORT = "escrow-short";

    /** The warning code for a destination that could not be read. */
    public static final String DESTINATION_UNCHECKED = "destination-unchecked";

    /** The warning code for a stream whose two ends differ. */
    public static final String STREAM_DIVERGED = "stream-diverged";

    /** The warning code for a stream whose two ends could not be compared. */
    public static final String STREAM_UNCHECKED = "stream-unchecked";

    /** The warning code for a recipient that cannot be paid, or could never move the tokens. */
    public static final String NOT_ALLOWED = "recipient-not-allowed";

    /** The warning code for a sender whose full address is missing. */
    public static final String SENDER_INCOMPLETE = "sender-incomplete";

    /** The warning code for an amount that is rounded down to nothing. */
    public static final String AMOUNT_TOO_SMALL = "amount-too-small";

    /** The warning code for a stream with an overdue message. */
    public static final String OVERDUE = "overdue";

    /** The age below which no message is overdue. */
    public static final Duration OVERDUE_AGE = Duration.ofMinutes(1);

    /** The warning code for a stream that a node has halted. */
    public static final String STREAM_HALTED = "stream-halted";

    /** The warning code for a node that fails a health check. */
    public static final String NODE_UNHEALTHY = "node-unwell";

    /** The warning code for a chain of which a node reaches too few validators. */
    public static final String NO_QUORUM = "no-quorum";

    /** The warning code for a recipient that must first opt in to the token. */
    public static final String NOT_OPTED_IN = "recipient-not-opted-in";

    /** The warning code for a recipient that could not pay for sending the tokens back. */
    public static final String WITHOUT_GAS = "recipient-without-gas";

    /** The warning code for an amount above a token's own minting or burning limit. */
    public static final String TOKEN_LIMIT = "token-limit";

    /** The warning code for a token that refuses a route for another reason than a limit. */
    public static final String TOKEN_REFUSES = "token-refuses";

    /** The warning code for a transfer over a route whose refund would fail or wait. */
    public static final String REFUND_LIMIT = "refund-limit";

    /** The warning code for a recipient whose full address is missing. */
    public static final String RECIPIENT_INCOMPLETE = "recipient-incomplete";

    /** Creates a warning that is only shown, or a refusal that cannot be overridden. */
    public Warning(String code, String text, String remedy, boolean isFatal) {
      this(code, text, remedy, isFatal, /* isAcceptable= */ false);
    }

    /** Returns a refusal that the sender can accept. */
    public static Warning risk(String code, String text, String remedy) {
      return new Warning(code, text, remedy, /* isFatal= */ true, /* isAcceptable= */ true);
    }

    /**
     * Returns a warning that this node will not see the message, because it does not serve the
     * stream. It refuses a deposit, because the node would not know of a halt.
     */
    public static Warning untracked(StreamId stream, boolean isDeposit) {
      String source = chainLabel(stream.source());
      String destination = chainLabel(stream.destination());
      return new Warning(
          "route-untracked",
          "This node cannot track messages from "
              + source
              + " to "
              + destination
              + ", or tell whether that route is halted.",
          "Use a node of " + source + " or " + destination + ".",
          /* isFatal= */ isDeposit,
          /* isAcceptable= */ isDeposit);
    }

    /** Returns a warning that this node reaches too few validators of a chain. */
    public static Warning noQuorum(RsmId chain) {
      return new Warning(
          NO_QUORUM,
          "This node reaches too few validators of " + chainLabel(chain) + ".",
          "If they are offline, what you send waits until they return; it is not lost.",
          false);
    }

    /**
     * Returns a warning that a new message would queue behind an overdue message.
     *
     * @param cause a clause that explains the delay; it must be safe to show to any client
     */
    public static Warning overdue(StreamId stream, long waitedSeconds, String cause) {
      String waited =
          waitedSeconds < 120 ? waitedSeconds + " seconds" : waitedSeconds / 60 + " minutes";
      return new Warning(
          OVERDUE,
          String.format(
              Locale.ROOT,
              "A message from %s to %s is overdue after %s: %s.",
              chainLabel(stream.source()),
              chainLabel(stream.destination()),
              waited,
              cause),
          "Your message would wait behind it for an unknown time. If it is urgent, do not send it"
              + " now.",
          false);
    }
  }
}
