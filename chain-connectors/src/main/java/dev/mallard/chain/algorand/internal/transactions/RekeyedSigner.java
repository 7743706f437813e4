package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;

/**
 * Signs for an account that was rekeyed to another address. Even an unsigned transaction names that
 * address, because algod checks it in a simulation too.
 */
record RekeyedSigner(Address address, Signer authorizer) implements Signer {
  /** The encoded size of the field that names the authorizer. */
  static final int FIELD_BYTES = 39;

  @Override
  public MsgpackMap sign(MsgpackMap transaction) {
    return withAuthorizer(authorizer.sign(transaction));
  }

  @Override
  public MsgpackMap unsigned(MsgpackMap transaction) {
    return withAuthorizer(authorizer.unsigned(transaction));
  }

  private MsgpackMap withAuthorizer(MsgpackMap envelope) {
    return envelope.withFixedBytes("sgnr", authorizer.address().bytes());
  }
}
