package dev.mallard.family.quote;

import dev.mallard.family.token.TokenMetadata;
import dev.mallard.guide.Quote;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.guide.QuoteRequest.OfTransfer;
import dev.mallard.guide.StreamWarning;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** Joins the terms of two chains of any families into the quote of one transfer. */
public final class TransferQuote {
  private final OfTransfer request;
  private final TransferTerms source;
  private final TransferTerms destination;
  private final List<Warning> warnings = new ArrayList<>();

  private TransferQuote(OfTransfer request, TransferTerms source, TransferTerms destination) {
    this.request = request;
    this.source = source;
    this.destination = destination;
  }

  /** Reads both chains, and returns the quote. */
  public static Quote read(OfTransfer request, TransferTerms source, TransferTerms destination)
      throws IOException {
    return new TransferQuote(request, source, destination).quote();
  }

  private Quote quote() throws IOException {
    if ((request.isCall() || request.dataBytes() > 0)
        && !(source.supportsCalls() && destination.supportsCalls())) {
      return Quote.refused(
          new Warning(
              "call-unsupported",
              ("A transfer from chain " + request.from() + " to chain " + request.to())
                  + " cannot call its recipient.",
              "Send it without a call.",
              true));
    }
    PendingRead<SetTrust> onSource = source.trust(request.to());
    PendingRead<SetTrust> onDestination = destination.trust(request.from());
    Optional<Outbound> outbound = source.outbound(request.to(), request.token());
    Optional<Inbound> inbound =
        outbound.isEmpty() ? Optional.empty() : destination.inbound(request.from(), outbound.get());
    if (inbound.isEmpty()) {
      return Quote.refused(
          new Warning(
              "unknown-token",
              "Token "
                  + source.write(request.token())
                  + " cannot be bridged to chain "
                  + request.to()
                  + ".",
              "Choose a token from /v1/deployment or `mallard token list`.",
              true));
    }
    boolean isDeposit = outbound.orElseThrow().origin().chain().equals(request.from());
    warnings.addAll(TrustWarnings.of(onSource.get(), Optional.of(onDestination.get()), isDeposit));
    return join(outbound.orElseThrow(), inbound.get());
  }

  private Quote join(Outbound outbound, Inbound inbound) throws IOException {
    // One of the chains is the token's origin, so at most one of the scales is above 1.
    BigInteger scale =
        BigInteger.TEN.pow(inbound.precision().map(Inbound.Precision::dropped).orElse(0));
    BigInteger dust = request.amount().mod(scale);
    BigInteger sent = request.amount().subtract(dust);
    BigInteger received = sent.multiply(outbound.scale()).divide(scale);
    if (dust.signum() > 0) {
      warnOfDust(inbound.precision().orElseThrow(), sent, dust);
    }
    OfTransfer transfer = withDefaultRecipient().withAmount(sent);
    PendingRead<Inbound.Payment> pending = inbound.payment(transfer, received);
    Outbound.Cost cost = outbound.cost(transfer, inbound);
    Inbound.Payment payment = pending.get();

    StreamWarning stream = new StreamWarning(request.stream());
    if (outbound.isPaused()) {
      warnings.add(stream.sourcePaused());
    }
    if (inbound.isPaused()) {
      warnings.add(stream.destinationPaused(request.isCall()));
    }
    long delay = inbound.limit().map(limit -> limit.delaySeconds(received)).orElse(0L);
    if (delay > 0) {
      warnings.add(
          inbound.canDelay() ? delayed(inbound.limit().orElseThrow(), received, delay) : noSlot());
    }
    warnings.addAll(cost.warnings());
    warnings.addAll(payment.warnings());
    return new Quote(
        cost.price(),
        Optional.of(inbound.token()),
        cost.balance(),
        cost.allowance(),
        payment.balance(),
        inbound.canDelay() ? delay : 0,
        warnings,
        Optional.of(new Quote.Transfer(sent, dust, received, inbound.tokenText(), cost.call())));
  }

  /** The sender's address means nothing on a chain of another family. */
  private OfTransfer withDefaultRecipient() {
    if (request.recipient().isPresent() || request.account().isEmpty()) {
      return request;
    }
    if (source.family().equals(destination.family())) {
      return request.toSender();
    }
    warnings.add(
        new Warning(
            Warning.RECIPIENT_INCOMPLETE,
            "The sender's address is no account on chain " + request.to() + ".",
            "Name the recipient.",
            true));
    return request;
  }

  private void warnOfDust(Inbound.Precision precision, BigInteger sent, BigInteger dust) {
    TokenMetadata unit =
        new TokenMetadata(
            "", precision.symbol(), OptionalInt.of(precision.decimals() + precision.dropped()));
    String text =
        ("On chain " + request.to() + " the token has " + precision.decimals() + " decimals")
            + (", so the amount is rounded down to " + unit.format(sent) + ".");
    warnings.add(
        sent.signum() == 0
            ? new Warning(
                "amount-too-small",
                text,
                "Send at least "
                    + unit.dropDecimals(precision.dropped()).format(BigInteger.ONE)
                    + ".",
                true)
            : new Warning(
                "amount-rounded",
                text,
                "Your account keeps the remaining " + unit.format(dust) + ".",
                false));
  }

  private Warning delayed(LimitBucket bucket, BigInteger amount, long seconds) {
    boolean isFull = bucket.used().compareTo(bucket.capacity()) >= 0;
    String advice =
        bucket
            .secondsToAvoidQueue(amount)
            .map(wait ->
                "Send it in " + roundedUp(wait) + " (it then fits, unless others come first)")
            .orElse(
                isFull && amount.compareTo(bucket.capacity()) <= 0 ? "Send later" : "Send less");
    return new Warning(
        "limit",
        String.format(
            Locale.ROOT,
            "Chain %s has a rate limit on this token%s: your transfer would wait there for %s%s.",
            request.to(),
            isFull ? ", and earlier transfers have exhausted it" : "",
            roundedUp(seconds),
            bucket.isExact() ? "" : " or longer"),
        advice
            + (request.isCall()
                ? ", or without a call: a call cannot be delayed."
                : ", or accept the delay; then any account can release it."),
        request.isCall());
  }

  /** Formats a wait, rounded up to whole minutes or hours. The web UI's format.ts must agree. */
  static String roundedUp(long seconds) {
    long minutes = Math.ceilDiv(seconds, 60);
    if (minutes < 120) {
      return minutes == 1 ? "a minute" : minutes + " minutes";
    }
    long hours = Math.ceilDiv(minutes, 60);
    if (hours < 48) {
      return hours + " hours";
    }
    long rest = hours % 24;
    String days = hours / 24 + " days";
    return rest == 0 ? days : days + " and " + rest + (rest == 1 ? " hour" : " hours");
  }

  private Warning noSlot() {
    return new Warning(
        "limit-full",
        ("The amount exceeds the rate limit on chain " + request.to())
            + ", which has no free slot for another delayed payout.",
        "Send less or later, release a delayed payout, or pay for more with `mallard token slots`.",
        true);
  }
}
