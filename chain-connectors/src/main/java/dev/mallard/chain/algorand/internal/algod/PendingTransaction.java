package dev.mallard.chain.algorand.internal.algod;

/**
 * The status of a transaction that is in algod's transaction pool, or recently was.
 *
 * @param confirmedRound the round that includes it, or 0
 * @param poolError why the pool dropped it, or an empty string
 */
public record PendingTransaction(
    long confirmedRound, String poolError, ExecutedTransaction transaction) {}
