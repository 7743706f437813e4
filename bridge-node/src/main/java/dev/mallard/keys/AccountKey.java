package dev.mallard.keys;

import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;

/**
 * The key with which a command signs transactions. It need not have an account on every kind of
 * chain.
 */
public sealed interface AccountKey
    permits StoredKey, RekeyedAccount, ExternalAccount, UnrecordedKey {
  /** Returns the secp256k1 key that this process holds, or fails with the reason. */
  BridgeKey secp256k1() throws IOException;

  /** Returns the account on EVM chains, or fails with the reason why there is none. */
  default BridgeAddress evmAddress() throws IOException {
    return secp256k1().address();
  }

  /** Returns the signer of arbitrary texts, or fails with the reason why there is none. */
  default BridgeSigner bridgeSigner() throws IOException {
    return secp256k1();
  }
}
