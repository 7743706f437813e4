package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import java.util.Optional;

/**
 * Caches a read of the applications' state for as long as {@link BlockReader#isQuiet} shows that no
 * block has called them. Not thread-safe.
 *
 * @param <T> the result
 */
public final class CachedRead<T> {
  private final BlockReader blocks;
  private final Read<T> read;
  private Optional<T> value = Optional.empty();
  private long round;

  /**
   * Requests whose result depends on nothing but the applications' state.
   *
   * @param <T> the result
   */
  @FunctionalInterface
  public interface Read<T> {
    T run() throws ChainUnavailableException;
  }

  public CachedRead(BlockReader blocks, Read<T> read) {
    this.blocks = blocks;
    this.read = read;
  }

  /** Returns the result at the newest block, or an older one if the responding algod lagged. */
  public T get(BlockHead latest) throws ChainUnavailableException {
    if (value.isEmpty() || !blocks.isQuiet(round, latest.ref().number())) {
      value = Optional.of(read.run());
      round = latest.ref().number();
    }
    return value.orElseThrow();
  }
}
