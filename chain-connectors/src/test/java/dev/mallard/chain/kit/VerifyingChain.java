package dev.mallard.chain.kit;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;

/** A chain whose Inbox verifies certificates, and trusts {@link RemoteChain#firstSet} at first. */
public interface VerifyingChain extends ChainUnderTest {
  /** The source of the incoming stream. */
  RemoteChain remote();

  @Override
  default Accumulator accumulator() {
    return new KeccakAccumulator();
  }

  @Override
  default Delivery delivery(long first, long last) {
    return remote().delivery(first, last);
  }
}
