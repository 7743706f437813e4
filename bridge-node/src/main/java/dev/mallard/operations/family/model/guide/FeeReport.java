package dev.mallard.operations.family.model.guide;

/**
 * A report on whether the fees of a stream's recent deliveries covered their cost.
 *
 * @param isLoss whether the fees fell short; false if that cannot be determined
 * @param text a description for the operator, with both amounts and the assumed exchange rate where
 *     these are known
 */
public record FeeReport(boolean isLoss, String text) {}
