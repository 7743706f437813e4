package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SignedStatement;
import dev.mallard.stake.Hash32;
import java.util.Optional;

/**
 * The result of checking a validator's signed statement against its chain's finalized state:
 * whether the chain really sent what the validator signed ([EPOCH-7]). The rules are those of the
 * StakeRegistry, with one exception. Signing more entries than the stream has counts as
 * misbehaviour only after a delay, because the signer may have seen a block before this node did.
 */
enum SlashingCondition {
  TRUE,
  LIE,
  /**
   * The statement covers more entries than the finalized blocks contain, but a block that is
   * finalized soon may contain the rest.
   */
  TOO_EARLY,
  /**
   * The statement cannot be checked: so many entries were sent after those it covers that the node
   * no longer looks up the true accumulator.
   */
  TOO_LATE;

  /**
   * Looks up the accumulator that a stream had after the given number of entries. The result is
   * empty for a count that is too far back.
   */
  @FunctionalInterface
  interface AccumulatorLookup {
    Optional<Hash32> acc(long count) throws ChainUnavailableException;
  }

  /**
   * Checks one statement against the slashing conditions.
   *
   * @param sent the number of entries that the stream has in finalized blocks
   * @param isOld whether the newest finalized block is known to be newer than the statement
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
