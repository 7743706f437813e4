package dev.mallard.evm.client;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.chain.evm.TransactionSigner;
import java.math.BigInteger;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.MnemonicUtils;
import org.web3j.utils.Numeric;

/**
 * An account that this program signs for. It counts its own nonces, so that many transactions can
 * be on their way; one thread at a time.
 */
public final class Wallet {
  /** Every development chain funds the accounts of this phrase; it is no secret. */
  private static final String MNEMONIC =
      "test test test test test test test test test test test junk";

  private static final int[] PATH = {
    44 | Bip32ECKeyPair.HARDENED_BIT,
    60 | Bip32ECKeyPair.HARDENED_BIT,
    Bip32ECKeyPair.HARDENED_BIT,
    0
  };

  private final TransactionSigner signer;
  private BigInteger nonce;

  private Wallet(BridgeKey key, BigInteger nonce) {
    this.signer = new KeySigner(key);
    this.nonce = nonce;
  }

  /** The account of a key. */
  public static Wallet open(ChainClient chain, BridgeKey key) throws java.io.IOException {
    return new Wallet(key, chain.nonce(key.address().toHex()));
  }

  /**
   * The test accounts of a chain.
   *
   * @param index 0 is the administrator of the contracts
   */
  public static Wallet open(ChainClient chain, int index) throws java.io.IOException {
    return open(chain, BridgeKey.of(SignatureSchemes.fastest(), testKey(index)));
  }

  /** The key of a test account. */
  public static Credentials testCredentials(int index) {
    return TestAccounts.KNOWN.computeIfAbsent(
        index,
        unknown ->
            Credentials.create(
                Bip32ECKeyPair.deriveKeyPair(TestAccounts.PARENT, new int[] {unknown})));
  }

  /** Derived on first use, because that is slow. */
  private static final class TestAccounts {
    static final Bip32ECKeyPair PARENT =
        Bip32ECKeyPair.deriveKeyPair(
            Bip32ECKeyPair.generateKeyPair(MnemonicUtils.generateSeed(MNEMONIC, "")), PATH);
    static final Map<Integer, Credentials> KNOWN = new ConcurrentHashMap<>();
  }

  /** The private key of a test account. */
  public static byte[] testKey(int index) {
    return Numeric.toBytesPadded(
        testCredentials(index).getEcKeyPair().getPrivateKey(), BridgeKey.BYTES);
  }

  /** The account's address. */
  public String address() {
    return signer.address().toHex();
  }

  TransactionSigner signer() {
    return signer;
  }

  /** Of its next transaction. */
  public BigInteger nonce() {
    return nonce;
  }

  void onSent() {
    nonce = nonce.add(BigInteger.ONE);
  }

  /** Gives up the current nonce, and any others below {@code firstFree}. */
  void skipTo(BigInteger firstFree) {
    nonce = firstFree.max(nonce.add(BigInteger.ONE));
  }
}
