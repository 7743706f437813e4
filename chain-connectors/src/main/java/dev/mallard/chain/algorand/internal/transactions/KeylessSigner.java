package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;

/** An account whose transactions can be built and simulated, but not signed, in this process. */
public record KeylessSigner(Address address) implements Signer {
  @Override
  public MsgpackMap sign(MsgpackMap transaction) {
    throw new IllegalStateException("there is no key for " + address);
  }
}
