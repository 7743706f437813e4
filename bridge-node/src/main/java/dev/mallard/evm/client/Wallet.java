package dev.mallard.evm.client;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.MnemonicUtils;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.utils.Numeric;

/**
 * An account on one chain that this program signs for. It counts its own nonces, so that many
 * transactions can be on their way; one thread at a time.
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

  private final ChainClient chain;
  private final TransactionSigner signer;
  private BigInteger nonce;

  private record Signer(BridgeKey key) implements TransactionSigner {
    @Override
    public BridgeAddress address() {
      return key.address();
    }

    @Override
    public Bytes sign(byte[] transaction) {
      return key.sign(transaction).compact();
    }
  }

  private Wallet(ChainClient chain, BridgeKey key, BigInteger nonce) {
    this.chain = chain;
    this.signer = new Signer(key);
    this.nonce = nonce;
  }

  /** The account of a key. */
  public static Wallet open(ChainClient chain, BridgeKey key) throws IOException {
    return new Wallet(chain, key, chain.nonce(key.address().toHex()));
  }

  /**
   * The test accounts of a chain.
   *
   * @param index 0 is the administrator of the contracts
   */
  public static Wallet open(ChainClient chain, int index) throws IOException {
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

  /** The chain that it was opened on. */
  public ChainClient chain() {
    return chain;
  }

  /** Sends a call with so many wei, and waits for its receipt. */
  public TransactionReceipt send(Contract to, BigInteger wei, RemoteFunctionCall<?> call)
      throws IOException {
    return chain.transact(this, to.getContractAddress(), wei, call.encodeFunctionCall());
  }

  /** The same without native tokens, as the act of a step. */
  public Step.Act transaction(Contract to, RemoteFunctionCall<?> call) {
    return () -> send(to, BigInteger.ZERO, call);
  }

  /** Why that would fail now, in words; empty if it would not. */
  public Optional<String> refusal(Contract to, RemoteFunctionCall<?> call) throws IOException {
    return chain.refusal(address(), to.getContractAddress(), call.encodeFunctionCall());
  }

  /** Steps that it pays for, and that send no native tokens. */
  public TransactionPlan plan(List<Step> steps) {
    return new TransactionPlan(this, BigInteger.ZERO, steps);
  }

  TransactionSigner signer() {
    return signer;
  }

  /** Of its next transaction. */
  public BigInteger nonce() {
    return nonce;
  }

  /** The address of the contract that its transaction with a nonce deploys. */
  public BridgeAddress contractAt(BigInteger deploymentNonce) {
    return BridgeAddress.fromHex(ContractUtils.generateContractAddress(address(), deploymentNonce));
  }

  void onSent() {
    nonce = nonce.add(BigInteger.ONE);
  }

  /** Gives up the current nonce, and any others below {@code firstFree}. */
  void skipTo(BigInteger firstFree) {
    nonce = firstFree.max(nonce.add(BigInteger.ONE));
  }
}
