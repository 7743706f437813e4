package dev.mallard.evm.price;

import static dev.mallard.chain.evm.ContractsFeature.DELIVERY_FEES;
import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.family.price.FeeShare;
import dev.mallard.family.price.Price;
import dev.mallard.family.price.PriceBounds;
import dev.mallard.family.price.PriceRange;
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
    var bounds = ContractState.priceBounds(source.outbox(), destination);
    if (bounds.setAt().signum() == 0) {
      return Optional.empty();
    }
    Price centre = new Price(bounds.weiPerGas(), bounds.messageGas().longValueExact());
    Optional<Instant> rangeSetAt =
        source.version().has(NOTICE)
            ? Optional.of(
                ChainTime.instant(callView(source.outbox().priceRangeMovedAt(destination))))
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

  /** Returns the share of the fees that pays for the deliveries of a stream. */
  public static FeeShare share(ContractsVersion source, ContractsVersion destination) {
    return share(source).towards(share(destination));
  }

  /** Returns whether the contracts have version 2.1 or later. */
  public static boolean isAfterVersion20(ContractsVersion version) {
    return version.major() > 2 || (version.major() == 2 && version.minor() > 0);
  }
}
