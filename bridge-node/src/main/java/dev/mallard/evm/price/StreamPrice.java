package dev.mallard.evm.price;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isNonZero;

import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.guide.Governance.Notice;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import org.web3j.protocol.core.methods.response.EthGasPrice;

/**
 * The message price of one stream, together with the cost of its recent deliveries.
 *
 * @param now the time by the source chain's clock
 * @param usualMessageGas the {@code messageGas} that the Outbox recommends for the validator sets
 *     of the two chains; the current {@code messageGas} if either set is unknown
 * @param gasPrice the destination's current gas price, in its wei
 * @param measured the totals of the recent deliveries with messages
 * @param receipts the totals of the recent deliveries without messages
 * @param hasLowestPrice whether tokens that return to their origin chain may pay the stream's
 *     lowest past price. That is so while either chain has announced a validator set replacement,
 *     if the source has contracts of version 2.1 or later
 */
public record StreamPrice(
    PinnedChain source,
    PinnedChain destination,
    Instant now,
    Price price,
    PriceBounds bounds,
    PriceSchedule.Stage stage,
    long usualMessageGas,
    long byteGas,
    BigInteger gasPrice,
    FeeShare share,
    DeliveryTotals measured,
    DeliveryTotals receipts,
    boolean hasLowestPrice,
    List<Notice> notices) {
  private static final int DELIVERIES_MAX = 64;

  public StreamPrice {
    notices = List.copyOf(notices);
  }

  /**
   * Reads the price from the source, and the recent deliveries from the destination.
   *
   * @param blocks how many of the destination's newest blocks are searched for deliveries
   * @throws IOException if a chain cannot be read, or the stream has no price
   */
  public static StreamPrice read(PinnedChain source, PinnedChain destination, long blocks)
      throws IOException {
    BigInteger to = destination.number();
    String stream = "messages from chain " + source.id() + " to chain " + destination.id();
    PriceBounds bounds =
        PriceBounds.read(source, to)
            .orElseThrow(
                () -> new IOException(stream + " have no price yet: `mallard connect` sets it"));
    Price price =
        new PriceHistory(source, to)
            .currentPrice(bounds)
            .orElseThrow(() ->
                new IOException(
                    ("the price of " + stream + " was set at " + bounds.setAt())
                        + ", and the RPC did not return that log: use one that keeps logs"));
    RecentDeliveries recent = new RecentDeliveries(source.id(), DELIVERIES_MAX, blocks);
    recent.update(destination);
    Instant now = ChainTime.instant(ChainTime.now(source.chain()));
    return new StreamPrice(
        source,
        destination,
        now,
        price,
        bounds,
        stage(source, destination),
        MessageGas.usual(source, to).orElse(price.messageGas()),
        callView(source.outbox().BYTE_GAS()).longValueExact(),
        gasPrice(destination),
        FeeShare.of(source.version(), destination.version()),
        recent.withMessages(),
        recent.withoutMessages(),
        FeeShare.isAfterVersion20(source.version())
            && (isAnnounced(source, destination) || isAnnounced(destination, source)),
        new PriceNotices().read(source, destination.id(), now));
  }

  private static PriceSchedule.Stage stage(PinnedChain source, PinnedChain destination)
      throws IOException {
    if (source.sentTo(destination) > 0) {
      return PriceSchedule.Stage.STARTED;
    }
    boolean isBound =
        source.version().has(NOTICE)
            && isNonZero(callView(source.outbox().bridge()))
            && !source.peer(destination.number()).equals(BridgeAddress.ZERO);
    return isBound ? PriceSchedule.Stage.BOUND : PriceSchedule.Stage.UNBOUND;
  }

  private static boolean isAnnounced(PinnedChain deployment, PinnedChain remote)
      throws IOException {
    return deployment.version().has(NOTICE)
        && callView(deployment.outbox().replacementOf(remote.number())).component1().signum() != 0;
  }

  private static BigInteger gasPrice(PinnedChain deployment) throws IOException {
    EthGasPrice response = deployment.chain().web3j().ethGasPrice().send();
    if (response.hasError() || response.getResult() == null) {
      throw new IOException("chain " + deployment.id() + " did not return its gas price");
    }
    return response.getGasPrice();
  }

  /** Compares the fees that the recent deliveries earned with their actual cost. */
  public Coverage past() {
    return new Coverage(share.apply(measured.feesWei()), measured.costWei());
  }

  /**
   * Compares the fees and cost that the recent deliveries would have at the current message price
   * and gas price. Without deliveries, it compares the fee and the cost of one unit of gas.
   */
  public Coverage current() {
    if (measured.deliveries() == 0) {
      return new Coverage(price.weiPerGas(), gasPrice);
    }
    BigInteger fees = measured.chargedGas(price.messageGas(), byteGas).multiply(price.weiPerGas());
    return new Coverage(share.apply(fees), gasPrice.multiply(BigInteger.valueOf(measured.gas())));
  }

  /**
   * Returns the message price, in wei of the source per gas, at which the fees of the recent
   * deliveries would just cover their cost. Returns zero if no recent delivery carried a message.
   *
   * @param rate the value of one native token of the source, in native tokens of the destination
   * @param destinationWei the cost of a unit of gas on the destination
   */
  public BigInteger breakEvenWei(long messageGas, BigDecimal rate, BigInteger destinationWei) {
    if (measured.deliveries() == 0) {
      return BigInteger.ZERO;
    }
    BigDecimal cost = new BigDecimal(destinationWei.multiply(BigInteger.valueOf(measured.gas())));
    BigDecimal earnedGas = new BigDecimal(share.apply(measured.chargedGas(messageGas, byteGas)));
    return cost.divide(earnedGas.multiply(rate), 0, RoundingMode.CEILING).toBigInteger();
  }
}
