package dev.mallard.evm.transfer;

import dev.mallard.evm.client.TransactionPlan;
import java.util.List;
import java.util.function.Supplier;

/** Something that the bridge may owe a holder: a claim, or a delayed payout. */
public sealed interface Claimable {
  /**
   * It can be collected now.
   *
   * @param next what follows, once the work is done; a line each
   */
  record Due(TransactionPlan work, Supplier<List<String>> next) implements Claimable {}

  /** It cannot, for a reason that is a sentence. */
  record Left(String why) implements Claimable {}

  /** A search failed, so more may be owed than was found. */
  record Unknown(String why) implements Claimable {}
}
