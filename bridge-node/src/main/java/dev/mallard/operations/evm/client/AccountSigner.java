package dev.mallard.operations.evm.client;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.WalletAccount;
import dev.mallard.keys.WalletRpc;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.jspecify.annotations.Nullable;

/**
 * Signs a transaction and its replacements with a local key, a remote signer or a wallet. Each
 * broadcast asks for the signature again, so this class caches the signatures. Otherwise a wallet
 * would prompt each time, and an HSM's new signature would change the transaction's hash.
 */
final class AccountSigner implements TransactionSigner {
  private final AccountKey key;
  private final BridgeAddress address;
  private final ChainClient chain;

  /**
   * The signature of each version of the transaction. The map stays small, because a command stops
   * replacing the transaction at its timeout.
   */
  private final Map<Bytes, Bytes> signatures = new HashMap<>();

  /**
   * The wallet's refusal to sign this transaction, remembered so that its user is not asked again.
   */
  private @Nullable Refusal refusal;

  private boolean isPooled;

  AccountSigner(AccountKey key, BridgeAddress address, ChainClient chain) {
    this.key = key;
    this.address = address;
    this.chain = chain;
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  /** Records that a mempool already holds a version of the transaction that an earlier run sent. */
  synchronized void onPooled() {
    isPooled = true;
  }

  /**
   * Returns the account's external wallet if that wallet broadcasts transactions itself, instead of
   * only signing them.
   */
  Optional<WalletRpc> sendingWallet() throws IOException {
    return key instanceof WalletAccount account && account.on(chain.chainId()).sendsItself()
        ? Optional.of(account.on(chain.chainId()))
        : Optional.empty();
  }

  /**
   * Signs a version of the transaction: the original, or a replacement with higher fees.
   *
   * @throws UncheckedIOException if signing the first version fails, which ends the command
   * @throws ChainUnavailableException if signing a later version fails; the command then waits for
   *     an earlier version to be mined
   */
  @Override
  public synchronized Bytes sign(byte[] transaction) throws ChainUnavailableException {
    Bytes signature = signatures.get(Bytes.wrap(transaction));
    if (signature != null) {
      return signature;
    }
    try {
      signature = request(transaction);
    } catch (IOException failure) {
      if (signatures.isEmpty() && !isPooled) {
        throw new UncheckedIOException(failure.getMessage(), failure);
      }
      throw new ChainUnavailableException(String.valueOf(failure.getMessage()), failure);
    }
    signatures.put(Bytes.wrap(transaction), signature);
    return signature;
  }

  private Bytes request(byte[] transaction) throws IOException {
    try {
      return key instanceof WalletAccount account
          ? ask(account.on(chain.chainId()), transaction)
          : key.bridgeSigner().sign(transaction).compact();
    } catch (SignerUnavailableException unavailable) {
      throw new IOException(unavailable.getMessage(), unavailable);
    }
  }

  private Bytes ask(WalletRpc wallet, byte[] transaction) throws IOException {
    if (wallet.sendsItself()) {
      // The wallet signs only when it sends, so this is a placeholder signature that is never
      // broadcast. It gives the request an id, under which the request is recorded.
      Bytes scalar = Bytes32.leftPad(Bytes.wrap(address.toBytes()));
      return Bytes.concatenate(scalar, scalar);
    }
    if (refusal != null) {
      throw refusal;
    }
    WalletRequest request = new WalletRequest(address, chain.chainId(), Bytes.wrap(transaction));
    chain.report(
        "confirm " + (signatures.isEmpty() ? "the transaction" : "its new fees") + " in " + wallet);
    try {
      return request.signatureIn(wallet.signTransaction(request.fields()), wallet.toString());
    } catch (WalletRpc.ErrorResponse | Refusal refused) {
      refusal = new Refusal(refused);
      throw refusal;
    }
  }
}
