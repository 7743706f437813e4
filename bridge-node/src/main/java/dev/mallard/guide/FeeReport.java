package dev.mallard.guide;

/**
 * A report on whether the fees of a stream's recent deliveries covered their cost.
 *
 * @param text a description of both amounts, and of the exchange rate at which they were compared
 */
public record FeeReport(boolean isLoss, String text) {}
