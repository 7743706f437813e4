package dev.mallard.family.price;

import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.guide.Governance.Notice;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What one chain charges for messages, and what deliveries to it cost. */
public interface PriceView {
  /** Returns the deployment's other facts. */
  Deployment chain();

  default RsmId id() {
    return chain().id();
  }

  default String label() {
    return chain().file().label();
  }

  /** Returns the words that follow an amount of the native token. */
  String nativeUnit();

  /** Returns the terms of the stream to a chain, or empty if it has no price yet. */
  Optional<Terms> terms(RsmId destination) throws IOException;

  /** Returns the largest share of a fee that this chain's contracts give for a delivery. */
  FeeShare share();

  /** Returns whether tokens that return under a notice pay their stream's lowest past price. */
  boolean hasExitPrice();

  /** Returns whether this chain has announced a replacement of another's validator set. */
  boolean isAnnounced(RsmId remote) throws IOException;

  /** Returns the current cost of a unit of gas in wei, without a margin. */
  BigInteger gasPrice() throws IOException;

  /** Measures the validators' newest deliveries from a chain, within the newest {@code blocks}. */
  Deliveries deliveries(RsmId source, int deliveriesMax, long blocks) throws IOException;

  /**
   * Returns whether a disturbance that the bounds do not show prevents a step's move of the range.
   */
  boolean isMoveRefused(RsmId destination, PriceSchedule.Step step) throws IOException;

  /**
   * Returns the administrator's call for a step. A key without an account here has no role in it.
   */
  PriceCall call(AccountKey key, ChainDescriptor destination, PriceSchedule.Step step)
      throws IOException;

  /** The parts of a {@link StreamPrice} that its source alone determines. */
  record Terms(
      Instant now,
      Price price,
      PriceBounds bounds,
      PriceSchedule.Stage stage,
      long usualMessageGas,
      long byteGas,
      List<Notice> notices) {}

  /** The totals of recent deliveries. Their fees are still in the source's smallest unit. */
  record Deliveries(DeliveryTotals withMessages, DeliveryTotals withoutMessages) {}
}
