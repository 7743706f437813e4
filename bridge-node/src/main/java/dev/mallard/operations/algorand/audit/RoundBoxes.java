package dev.mallard.operations.algorand.audit;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.BoxScan;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** A deployment's boxes after one round. */
record RoundBoxes(AlgorandChain chain, long round) {
  private static final int ATTEMPTS_MAX = 5;

  /** Reads that must all see one round. */
  @FunctionalInterface
  interface Read<T> {
    T run() throws IOException;
  }

  /** Repeats reads, which choose their round, if algod drops that round's state before they end. */
  static <T> T retry(RsmId chain, Read<T> read) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return read.run();
      } catch (AlgodException.Rejected dropped) {
        if (attempt == ATTEMPTS_MAX) {
          throw new IOException(
              ("could not read one round of "
                      + chainLabel(chain)
                      + " in "
                      + ATTEMPTS_MAX
                      + " attempts (")
                  + (dropped.getMessage() + "): use a faster algod, or raise its MaxAcctLookback"),
              dropped);
        }
      }
    }
  }

  /**
   * Decodes the boxes of a kind whose keys start with a prefix, from the rest of each key and its
   * value.
   */
  <T> List<T> all(long application, char kind, Bytes prefix, BiFunction<Bytes, Bytes, T> decode)
      throws IOException {
    return new BoxScan(chain.file().rpc())
        .read(application, Bytes.concatenate(Bytes.of(kind), prefix), round, decode);
  }

  /** Decodes the box with a key, of a kind whose keys all have one length. */
  <T> Optional<T> one(long application, char kind, Bytes key, Function<Bytes, T> decode)
      throws IOException {
    return all(application, kind, key, (_, value) -> decode.apply(value)).stream().findFirst();
  }
}
