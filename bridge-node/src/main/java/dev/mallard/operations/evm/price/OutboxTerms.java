package dev.mallard.operations.evm.price;

import static dev.mallard.chain.evm.ContractsFeature.DELIVERY_FEES;
import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/** The price bounds and the fee share of an EVM Outbox. */
public final class OutboxTerms {
  private OutboxTerms() {}

  /**
   * Reads the bounds on a stream's next price change from the source's Outbox. Returns empty if the
   * stream has no price yet.
   */
  public static Optional<PriceBounds> bounds(PinnedChain source, BigInteger destination)
      throws IOException {
    var bounds = source.read(source.outboxReader().priceBounds(destination));
    if (bounds.setAt().signum() == 0) {
      return Optional.empty();
    }
    Price centre = new Price(bounds.weiPerGas(), bounds.messageGas());
    Optional<Instant> rangeSetAt =
        source.version().has(NOTICE)
            ? Optional.of(
                ChainTime.instant(
                    source.read(source.outboxReader().priceRangeMovedAt(destination))))
            : Optional.empty();
    return Optional.of(
        new PriceBounds(new PriceRange(centre), ChainTime.instant(bounds.setAt()), rangeSetAt));
  }

  /** Returns the largest share of a fee that these contracts give to the delivering validator. */
  public static FeeShare share(ContractsVersion version) {
    if (!version.has(DELIVERY_FEES)) {
      return FeeShare.BY_STAKE;
    }
    return isAfterVersion20(version) ? FeeShare.MOST : FeeShare.HALF;
  }

  /** Returns whether the contracts have version 2.1 or later. */
  public static boolean isAfterVersion20(ContractsVersion version) {
    return version.major() > 2 || (version.major() == 2 && version.minor() > 0);
  }

  /**
   * Reads a stream's message price and the rules for changing it, or returns empty if it has no
   * price yet.
   */
  public static Optional<PriceTerms> read(PinnedChain pinned, RsmId destination)
      throws IOException {
    BigInteger to = BigInteger.valueOf(destination.value());
    Optional<PriceBounds> bounds = bounds(pinned, to);
    if (bounds.isEmpty()) {
      return Optional.empty();
    }
    Price price =
        new PriceHistory(pinned, to)
            .currentPrice(bounds.get())
            .orElseThrow(() ->
                new IOException(
                    ("the price of messages from "
                            + pinned.file().label()
                            + " to "
                            + chainLabel(destination))
                        + (" was set at " + bounds.get().setAt())
                        + ", and the RPC did not return that log: use one that keeps logs"));
    Instant now = ChainTime.instant(ChainTime.now(pinned.chain()));
    return Optional.of(
        new PriceTerms(
            pinned.block(),
            now,
            price,
            bounds.get(),
            stage(pinned, to),
            MessageGas.usual(pinned, to).orElse(price.messageGas()),
            pinned.read(pinned.outboxReader().byteGas()),
            share(pinned.version()),
            isAfterVersion20(pinned.version()),
            new PriceNotices().read(pinned, destination, now)));
  }

  private static PriceSchedule.Stage stage(PinnedChain pinned, BigInteger destination)
      throws IOException {
    if (pinned.read(pinned.outboxReader().stream(destination)).count() > 0) {
      return PriceSchedule.Stage.STARTED;
    }
    boolean isBound =
        pinned.version().has(NOTICE)
            && !pinned.read(pinned.outboxReader().bridge()).equals(BridgeAddress.ZERO)
            && !pinned.peer(destination).equals(BridgeAddress.ZERO);
    return isBound ? PriceSchedule.Stage.BOUND : PriceSchedule.Stage.UNBOUND;
  }

  /** Encodes the call that sets a stream's price. */
  public static EncodedCall setPrice(DeployedChain chain, BigInteger destination, Price price) {
    return chain.outboxCall(outbox ->
        outbox.setPrice(destination, price.weiPerGas(), BigInteger.valueOf(price.messageGas())));
  }
}
