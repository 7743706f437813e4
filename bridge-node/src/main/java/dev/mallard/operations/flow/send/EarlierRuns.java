package dev.mallard.operations.flow.send;

import java.io.IOException;

/**
 * The interrupted runs of a command. Code that opens an account resolves them before it plans,
 * because their transactions change the chain's state.
 */
@FunctionalInterface
public interface EarlierRuns {
  /** Finds no earlier runs. It is for code that only reads or previews, and for test networks. */
  EarlierRuns NONE = _ -> AccountHistory.NONE;

  /**
   * Finds out what became of the transactions that the runs have sent from an account, and finishes
   * those that are pending. See {@link Executor#hasEnded} for the runs that have exported files.
   */
  AccountHistory resolve(TransactionPort<?> account) throws IOException;
}
