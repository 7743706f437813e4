package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.family.model.account.AccountAddress;
import java.io.IOException;
import java.math.BigInteger;

/** Addresses and amounts on Algorand. */
public final class AlgorandAccounts {
  /** The supply of ALGO, in microALGO. */
  public static final long SUPPLY = 10_000_000_000_000_000L;

  private AlgorandAccounts() {}

  /** Returns an account's address in the form that all families share. */
  public static AccountAddress of(Address account) {
    return new AccountAddress(
        AlgorandProvider.FAMILY,
        account.toString(),
        ShortAddresses.ofAccount(account),
        account.bytes());
  }

  /** Formats microALGO exactly, as in "1.5 ALGO". */
  public static String algo(long microAlgos) {
    return AlgorandChain.ALGO.exact(BigInteger.valueOf(microAlgos));
  }

  /**
   * Converts an amount that a user gave to a {@code long}. It fails above the total supply of ALGO,
   * so that adding fees and deposits cannot overflow.
   */
  public static long withinSupply(BigInteger microAlgos) throws IOException {
    if (microAlgos.compareTo(BigInteger.valueOf(SUPPLY)) > 0) {
      throw new IOException(
          AlgorandChain.ALGO.exact(microAlgos) + " exceed the total supply: give amounts in ALGO");
    }
    return microAlgos.longValueExact();
  }
}
