package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;

/** Authorizes the transactions of one account. */
public sealed interface Signer permits Ed25519Signer, KeylessSigner, LogicSignature, RekeyedSigner {
  Address address();

  /** Returns the signed form of the transaction that has these fields. */
  MsgpackMap sign(MsgpackMap transaction);

  /** Returns the key or program that signs: this signer, unless its account is rekeyed. */
  default Signer authorizer() {
    return this;
  }

  /** Returns a signer for an account that was rekeyed to this signer's key or program. */
  default Signer signingFor(Address account) {
    return account.equals(authorizer().address())
        ? authorizer()
        : new RekeyedSigner(account, authorizer());
  }

  /** Returns the form for simulation, which carries no signature made with a key. */
  default MsgpackMap unsigned(MsgpackMap transaction) {
    return MsgpackMap.EMPTY.with("txn", transaction);
  }
}
