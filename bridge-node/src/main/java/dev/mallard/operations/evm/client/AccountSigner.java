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
 * broadcast asks for the signature again, so this keeps them: a wallet would prompt each time, and
 * an HSM would return another hash.
 */
final class AccountSigner implements TransactionSigner {
  private final AccountKey key;
  private final BridgeAddress address;
  private final ChainClient chain;

  /** It stays small, because replacing ends at the command's timeout. */
  private final Map<Bytes, Bytes> signatures = new HashMap<>();

  /** The wallet's last word on this transaction, so that its user is not asked again. */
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

  /** Notes that a pool holds a version from an earlier run. */
  synchronized void onPooled() {
    isPooled = true;
  }

  /** Returns the account's wallet if that sends transactions itself. */
  Optional<WalletRpc> sendingWallet() throws IOException {
    return key instanceof WalletAccount account && account.on(chain.chainId()).sendsItself()
        ? Optional.of(account.on(chain.chainId()))
        : Optional.empty();
  }

  /**
   * Signs a version of the transaction.
   *
   * @throws UncheckedIOException if the first version fails, which ends the command
   * @throws ChainUnavailableException if a later one fails; the command then waits for the earlier
   *     ones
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
      // This is never sent. It gives the request an id, under which it is recorded.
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
