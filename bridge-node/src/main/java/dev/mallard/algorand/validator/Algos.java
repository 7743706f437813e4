package dev.mallard.algorand.validator;

import dev.mallard.algorand.client.AlgorandChain;
import java.io.IOException;
import java.math.BigInteger;

/** Converts and formats amounts of microALGO. */
final class Algos {
  private static final BigInteger SUPPLY = BigInteger.TEN.pow(16);

  private Algos() {}

  static String text(long microAlgos) {
    return AlgorandChain.ALGO.exact(BigInteger.valueOf(microAlgos));
  }

  /** Returns a user's amount as a number to which fees and deposits can be added safely. */
  static long checked(BigInteger microAlgos) throws IOException {
    if (microAlgos.compareTo(SUPPLY) > 0) {
      throw new IOException(
          AlgorandChain.ALGO.exact(microAlgos) + " exceed the total supply: give amounts in ALGO");
    }
    return microAlgos.longValueExact();
  }
}
