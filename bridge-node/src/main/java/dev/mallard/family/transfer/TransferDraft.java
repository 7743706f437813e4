package dev.mallard.family.transfer;

import dev.mallard.family.chain.Plan;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A transfer that is prepared, but not signed. */
public interface TransferDraft {
  /** Returns the bridge's fee, or empty if the quote has no price. */
  Optional<Fee> fee() throws IOException;

  /** Returns the calls that make the transfer, in order, if the family lists calls. */
  List<ContractCall> calls() throws IOException;

  /**
   * Returns the plan that sends the transfer at most once. Before it sends, it reports a reference
   * by which the transfer can be found.
   */
  Plan plan(AccountKey key, Consumer<String> progress) throws IOException;

  /** Returns the sent transfer. The plan must have run. */
  SentTransfer sent();

  /** A fee in the native token's smallest unit, with sentences that explain it. */
  record Fee(BigInteger amount, String text) {}
}
