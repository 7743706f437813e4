package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.Sign;

/** Signs with an in-memory private key, such as one that web3j has loaded from a keystore. */
public final class CredentialsSigner implements TransactionSigner {
  private static final int V_ODD = 28;
  private static final int S_OFFSET = 32;

  private final Credentials credentials;

  public CredentialsSigner(Credentials credentials) {
    this.credentials = credentials;
  }

  @Override
  public BridgeAddress address() {
    return BridgeAddress.fromHex(credentials.getAddress());
  }

  @Override
  public Bytes sign(byte[] transaction) {
    return sign(Hash32.of(Hash.sha3(transaction)));
  }

  /**
   * Signs a digest without hashing it again, and returns the 64-byte compact signature (EIP-2098).
   */
  public Bytes sign(Hash32 digest) {
    Sign.SignatureData signature =
        Sign.signMessage(digest.toBytes(), credentials.getEcKeyPair(), false);
    byte[] compact =
        Bytes.concatenate(Bytes.wrap(signature.getR()), Bytes.wrap(signature.getS())).toArray();
    if (signature.getV()[0] == V_ODD) {
      compact[S_OFFSET] |= (byte) 0x80;
    }
    return Bytes.wrap(compact);
  }
}
