package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.transactions.Address;
import java.util.Optional;

/**
 * The balance and the minimum balance of an account after a round, in microALGO.
 *
 * @param rekeyedTo the address that signs for the account, if that is not its own
 */
public record Account(long round, long amount, long minBalance, Optional<Address> rekeyedTo) {
  /** Creates an account that is not rekeyed. */
  public Account(long round, long amount, long minBalance) {
    this(round, amount, minBalance, Optional.empty());
  }

  static Account of(Json json) {
    return new Account(
        json.uint63("round"),
        json.uint63("amount"),
        json.uint63("min-balance"),
        json.has("auth-addr")
            ? Optional.of(Address.parse(json.text("auth-addr")))
            : Optional.empty());
  }

  public long spendable() {
    return Math.max(0, amount - minBalance);
  }
}
