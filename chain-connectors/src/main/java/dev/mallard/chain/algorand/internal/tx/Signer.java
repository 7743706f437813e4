package dev.mallard.chain.algorand.internal.tx;

import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;

/** Authorizes the transactions of one account. */
public sealed interface Signer permits Ed25519Signer, LogicSignature {
  Address address();

  /** Returns the signed form of the transaction that has these fields. */
  MsgpackMap sign(MsgpackMap transaction);
}
