package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Signs with an Ed25519 key, whose public key is the account's address. */
public final class Ed25519Signer implements Signer {
  private static final Bytes PREFIX = Bytes.of('T', 'X');

  private final Address address;
  private final UnaryOperator<Bytes> signatureOf;

  public Ed25519Signer(Bytes32 seed) {
    this(new Ed25519PrivateKeyParameters(seed.toArray()));
  }

  /** Creates a signer for a key that the caller holds. */
  public Ed25519Signer(Bytes32 publicKey, UnaryOperator<Bytes> signatureOf) {
    this.address = new Address(publicKey);
    this.signatureOf = signatureOf;
  }

  private Ed25519Signer(Ed25519PrivateKeyParameters key) {
    this(Bytes32.wrap(key.generatePublicKey().getEncoded()), message -> signWith(key, message));
  }

  @Override
  public Address address() {
    return address;
  }

  @Override
  public MsgpackMap sign(MsgpackMap transaction) {
    Bytes signature = signatureOf.apply(Bytes.concatenate(PREFIX, transaction.encoded()));
    return MsgpackMap.EMPTY.withBytes("sig", signature).with("txn", transaction);
  }

  private static Bytes signWith(Ed25519PrivateKeyParameters key, Bytes message) {
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    key.sign(Ed25519.Algorithm.Ed25519, null, message.toArray(), 0, message.size(), signature, 0);
    return Bytes.wrap(signature);
  }
}
