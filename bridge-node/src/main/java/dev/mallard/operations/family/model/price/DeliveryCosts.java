package dev.mallard.operations.family.model.price;

import java.math.BigInteger;

/**
 * The totals of a stream's recent deliveries. Their fees are in the source's smallest unit.
 *
 * @param gasPrice the destination's current cost of a unit of gas in wei, without a margin
 * @param share the largest share of a fee that the destination's contracts give for a delivery
 */
public record DeliveryCosts(
    DeliveryTotals withMessages,
    DeliveryTotals withoutMessages,
    BigInteger gasPrice,
    FeeShare share) {}
