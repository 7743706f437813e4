package dev.mallard.operations.flow.price;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.flow.connect.MessagePrice;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the prices between two chains with the cost of deliveries, and plans the change that the
 * user has asked for. It is the use case of {@code mallard price}.
 */
public final class PriceReview {
  private final Request request;
  private final Feedback feedback;
  private final List<Findings> directions = new ArrayList<>();
  private final List<String> holds = new ArrayList<>();
  private boolean isHeldTooLow;

  /**
   * The options of {@code mallard price} that have these names.
   *
   * @param coinValue the value of the first chain's native token in that of the second
   */
  public record Request(
      Optional<Long> from,
      Optional<BigDecimal> coinValue,
      Optional<BigInteger> weiPerGas,
      Optional<Long> messageGas,
      long blocks,
      boolean isUnattended) {
    public boolean hasTargetPrice() {
      return coinValue.isPresent() || weiPerGas.isPresent() || messageGas.isPresent();
    }

    /**
     * Returns whether the target price is derived from current gas prices, and so differs from run
     * to run.
     */
    public boolean isDerived() {
      return coinValue.isPresent() && weiPerGas.isEmpty();
    }
  }

  /**
   * One stream's message price and delivery cost, with the planned price change if the user asked
   * for a new price.
   *
   * @param rate the value of one native token of the source in native tokens of the destination, if
   *     the user gave it
   */
  public record Findings(
      StreamPrice stream, Optional<BigDecimal> rate, Optional<PriceChange> change) {}

  private PriceReview(Request request, Feedback feedback) {
    this.request = request;
    this.feedback = feedback;
  }

  /**
   * Reads the requested directions. A target price that an Outbox must not have is a usage error.
   */
  public static PriceReview read(
      Deployment first, Deployment second, Request request, Feedback feedback) throws IOException {
    PriceReview review = new PriceReview(request, feedback);
    review.add(first, second, /* isFirst= */ true);
    review.add(second, first, /* isFirst= */ false);
    return review;
  }

  public List<Findings> directions() {
    return List.copyOf(directions);
  }

  /**
   * Returns a sentence for each price that {@code mallard price --unattended} does not move all the
   * way to its target, with the reason.
   */
  public List<String> holds() {
    return List.copyOf(holds);
  }

  /**
   * Returns whether a price is too low, and an unattended run cannot raise it, because that would
   * need a move of the range of allowed prices.
   */
  public boolean isHeldTooLow() {
    return isHeldTooLow;
  }

  private void add(Deployment source, Deployment destination, boolean isFirst) throws IOException {
    if (request.from().filter(from -> from != source.id().value()).isPresent()) {
      return;
    }
    StreamPrice stream = StreamPrice.read(source, destination, request.blocks());
    Optional<BigDecimal> rate =
        request
            .coinValue()
            .map(value -> isFirst ? value : BigDecimal.ONE.divide(value, MathContext.DECIMAL128));
    Optional<PriceChange> change =
        request.hasTargetPrice()
            ? Optional.of(plan(stream, targetPrice(stream, rate, isFirst)))
            : Optional.empty();
    directions.add(new Findings(stream, rate, change));
  }

  private PriceChange plan(StreamPrice stream, Price target) throws IOException {
    if (!request.isUnattended()) {
      return PriceChange.plan(stream, target);
    }
    String name = "The price on " + stream.source().label();
    if (PriceTarget.isUnderNotice(stream.source(), stream.destination().id())
        || PriceTarget.isUnderNotice(stream.destination(), stream.source().id())) {
      holds.add(name + " stays as it is while a replacement of a validator set is announced.");
      return PriceTarget.plan(stream, stream.price());
    }
    PriceChange change = PriceTarget.plan(stream, target);
    if (change.schedule().wanted().weiPerGas().compareTo(target.weiPerGas()) < 0) {
      isHeldTooLow |= change.schedule().steps().isEmpty();
      holds.add(
          (name + " stays within its range, although gas prices ask for " + target.text())
              + ". To move the range, run this without --unattended.");
    }
    return change;
  }

  private Price targetPrice(StreamPrice stream, Optional<BigDecimal> rate, boolean isFirst)
      throws IOException {
    long gas = request.messageGas().orElse(stream.terms().usualMessageGas());
    feedback.require(
        !stream.rules().isMessageGasFixed() || gas == stream.price().messageGas(),
        ("--message-gas: "
                + stream.source().label()
                + " has fixed it at "
                + stream.price().messageGas())
            + ": omit it, or name the other chain with --from");
    BigInteger wei = stream.price().weiPerGas();
    if (request.weiPerGas().isPresent()) {
      wei = request.weiPerGas().get();
      if (request.from().isEmpty() && !isFirst && request.coinValue().isPresent()) {
        wei = new MessagePrice(new BigDecimal(wei), request.coinValue().get()).onSecond();
      }
    } else if (rate.isPresent()) {
      BigInteger destinationWei = PriceTarget.gasPrice(stream.destination());
      wei =
          MessagePrice.covering(PriceTarget.gasPrice(stream.source()), destinationWei, rate.get())
              .onFirst()
              .max(stream.breakEvenWei(gas, rate.get(), destinationWei));
    }
    feedback.require(
        wei.compareTo(stream.rules().max()) <= 0,
        (wei + " wei per gas is more than the Outbox of " + stream.source().label())
            + " can charge: check --coin-value and --wei-per-gas");
    BigInteger least = stream.weiPerGasMin(rate);
    feedback.require(
        wei.compareTo(least.min(stream.price().weiPerGas())) >= 0,
        (wei + " wei per gas on " + stream.source().label() + " does not cover the minimum")
            + " transaction fees, so senders could drain the validators' accounts and block the stream:"
            + (" give at least " + least + ", or only --coin-value"));
    return new Price(stream.rules().roundUp(wei), gas);
  }
}
