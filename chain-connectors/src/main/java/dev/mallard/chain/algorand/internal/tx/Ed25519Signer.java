package dev.mallard.chain.algorand.internal.tx;

import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Signs with an Ed25519 key, whose public key is the account's address. */
public final class Ed25519Signer implements Signer {
  private static final Bytes PREFIX = Bytes.of('T', 'X');

  private final Ed25519PrivateKeyParameters key;
  private final Address address;

  public Ed25519Signer(Bytes32 seed) {
    this.key = new Ed25519PrivateKeyParameters(seed.toArray());
    this.address = new Address(Bytes32.wrap(key.generatePublicKey().getEncoded()));
  }

  @Override
  public Address address() {
    return address;
  }

  @Override
  public MsgpackMap sign(MsgpackMap transaction) {
    byte[] message = Bytes.concatenate(PREFIX, transaction.encoded()).toArrayUnsafe();
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    key.sign(Ed25519.Algorithm.Ed25519, null, message, 0, message.length, signature, 0);
    return MsgpackMap.EMPTY.withBytes("sig", Bytes.wrap(signature)).with("txn", transaction);
  }
}
