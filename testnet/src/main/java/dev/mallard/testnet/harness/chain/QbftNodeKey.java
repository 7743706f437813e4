package dev.mallard.testnet.harness.chain;

import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.Optional;
import org.web3j.utils.Numeric;

/**
 * The well-known key with which a node of a local QBFT chain signs blocks.
 *
 * @param index the index of the chain node
 */
public record QbftNodeKey(int index) {
  /** The test account of the first node. These accounts have no funds, so they cannot transact. */
  private static final int FIRST_ACCOUNT = 20;

  private static final int PUBLIC_KEY_DIGITS = 128;

  /** Returns the address by which the chain names the node's validator. */
  public BridgeAddress address() {
    return key().address();
  }

  /** Returns the private key in hex, as a client's key file holds it. */
  public String privateKey() {
    return Numeric.toHexStringNoPrefix(Wallet.testKey(FIRST_ACCOUNT + index));
  }

  /** Returns the public key in hex, as an enode URL holds it. */
  String publicKey() {
    return Numeric.toHexStringNoPrefixZeroPadded(
        Wallet.testCredentials(FIRST_ACCOUNT + index).getEcKeyPair().getPublicKey(),
        PUBLIC_KEY_DIGITS);
  }

  /**
   * Returns this validator's signed statement that the account {@code owner} may manage its
   * membership in the bridge. The statement's date is fixed, so repeated calls give the same
   * statement, which is submitted to the chain only once.
   */
  public Authorization authorize(BridgeAddress registry, Wallet owner) {
    return new Authorization(
            new RsmId(owner.chain().chainId()),
            registry,
            address(),
            BridgeAddress.fromHex(owner.address()),
            /* issuedAt= */ 1,
            Optional.empty())
        .signedBy(key());
  }

  private BridgeKey key() {
    return BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(FIRST_ACCOUNT + index));
  }
}
