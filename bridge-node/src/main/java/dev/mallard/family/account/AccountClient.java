package dev.mallard.family.account;

import dev.mallard.family.chain.Plan;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A connection for reading balances and making payments. Amounts are in the smallest unit. */
public interface AccountClient extends AutoCloseable {
  /** Returns the chain's id, or empty if only a chain file can tell it. */
  Optional<Long> id();

  /** Returns the chain's id, or else its network's name. */
  String name();

  /** Returns a text that is equal for all connections to the same network. */
  String network();

  /** Returns the balance of the account that a key controls. */
  Balance balance(AccountKey key) throws IOException;

  /**
   * Plans one payment to each recipient. Fails if a recipient cannot safely receive it.
   *
   * @param onPaid receives the recipient and the transaction id of each confirmed payment
   */
  Plan planPayments(
      AccountKey payer,
      List<String> recipients,
      BigInteger amount,
      BiConsumer<String, String> onPaid)
      throws IOException;

  @Override
  void close();

  /**
   * An account's native tokens.
   *
   * @param spendable the part above the minimum balance; empty if the chain demands no minimum
   * @param signingObstacle why the key cannot sign for the account, as after rekeying
   */
  record Balance(
      BigInteger total, Optional<BigInteger> spendable, Optional<String> signingObstacle) {}
}
