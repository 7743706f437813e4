package dev.mallard.guide;

/**
 * Whether the fees of a stream's recent deliveries covered their cost.
 *
 * @param text both amounts, and the rate at which they were compared
 */
public record FeeReport(boolean isLoss, String text) {}
