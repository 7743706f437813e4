package dev.mallard.chain.algorand.internal.algod;

/** The balance and the minimum balance of an account after a round, in microALGO. */
public record Account(long round, long amount, long minBalance) {
  static Account of(Json json) {
    return new Account(json.uint63("round"), json.uint63("amount"), json.uint63("min-balance"));
  }

  public long spendable() {
    return Math.max(0, amount - minBalance);
  }
}
