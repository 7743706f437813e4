package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SignedStatement;
import dev.mallard.stake.Hash32;
import java.util.Optional;

/**
 * The result of checking a validator's signed statement against its chain's finalized state:
 * whether the chain really sent what the validator signed ([EPOCH-7]). The rules are those of the
 * StakeRegistry, with one exception. A node may see blocks later than its peers, so a count that
 * the stream has not reached is misbehaviour only after a delay.
 */
enum SlashingCondition {
  TRUE,
  LIE,
  /**
   * The stream has not reached the signed count, but may do so in a block that is finalized soon.
   */
  TOO_EARLY,
  /**
   * So many entries were sent since the signed count that its accumulator is no longer looked up.
   */
  TOO_LATE;

  /**
   * Looks up the accumulator that a stream had at an earlier count. The result is empty for a count
   * that is too far back.
   */
  @FunctionalInterface
  interface AccumulatorLookup {
    Optional<Hash32> acc(long count) throws ChainUnavailableException;
  }

  /**
   * Checks one statement against the slashing conditions.
   *
   * @param sent the number of entries that the stream has in finalized blocks
   * @param isOld whether the newest finalized block was produced after the statement was signed
   */
  static SlashingCondition evaluate(
      SignedStatement statement, long sent, boolean isOld, AccumulatorLookup history)
      throws ChainUnavailableException {
    if (Long.compareUnsigned(statement.sequence(), statement.count()) > 0) {
      return LIE;
    }
    if (Long.compareUnsigned(statement.count(), sent) > 0) {
      return isOld ? LIE : TOO_EARLY;
    }
    Optional<Hash32> acc = history.acc(statement.count());
    return acc.isEmpty() ? TOO_LATE : acc.get().equals(statement.acc()) ? TRUE : LIE;
  }
}
