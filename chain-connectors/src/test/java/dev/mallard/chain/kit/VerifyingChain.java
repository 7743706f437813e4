package dev.mallard.chain.kit;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;

/**
 * A chain under test whose Inbox verifies certificates. It must initially trust {@link
 * RemoteChain#firstSet}.
 */
public interface VerifyingChain extends ChainUnderTest {
  /** Returns the simulated source of the incoming stream. */
  RemoteChain remote();

  /**
   * Returns whether the Inbox accepts a delivery with a validator set announcement before its last
   * entry, and ignores that announcement. Otherwise it must refuse the delivery. By default, an
   * Inbox that executes later is taken to do so, because it sees only hashes.
   */
  default boolean ignoresBuriedAnnouncements() {
    return executesLater();
  }

  @Override
  default Accumulator accumulator() {
    return new KeccakAccumulator();
  }

  @Override
  default Delivery delivery(long first, long last) {
    return remote().delivery(first, last);
  }
}
