package dev.mallard.evm.validator;

import dev.mallard.chain.TimedWait;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.ChainPreflight;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.validator.AuthorizationFile;
import dev.mallard.family.validator.EpochOutlook;
import dev.mallard.family.validator.Membership;
import dev.mallard.family.validator.ValidatorRegistry;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.web3j.protocol.core.DefaultBlockParameterName;

/** The StakeRegistry contract at an address. Closing it closes the client. */
record EvmRegistry(ChainClient chain, BridgeAddress address) implements ValidatorRegistry {
  private static final Duration PENDING_TIMEOUT = Duration.ofMinutes(3);

  @Override
  public EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException {
    return OutlookReader.read(address, chain, own);
  }

  @Override
  public Membership membership(
      AccountKey owner,
      BridgeAddress key,
      Optional<AuthorizationFile> authorization,
      Consumer<String> progress)
      throws IOException {
    Optional<Authorization> read =
        authorization.isPresent() ? Optional.of(read(authorization.get())) : Optional.empty();
    Wallet wallet = Wallet.open(chain, owner);
    return new Registration(
        address,
        AuthorizedOperator.resolve(address, wallet, key, read),
        key,
        () -> awaitPending(wallet, progress));
  }

  /**
   * Waits until all transactions before the wallet's next nonce are mined. Payments depend on the
   * mined state, so they would repeat a payment that an interrupted command has left pending.
   */
  private void awaitPending(Wallet wallet, Consumer<String> progress) throws IOException {
    if (!hasPending(wallet)) {
      return;
    }
    String status = "waiting for a pending transaction of account " + wallet.address();
    progress.accept(status);
    TimedWait wait = new TimedWait(PENDING_TIMEOUT, progress, InstantSource.system());
    while (hasPending(wallet)) {
      if (!wait.pause(status)) {
        throw new IOException(
            "account "
                + wallet.address()
                + " still has a pending transaction, so the payment was not sent: repeat the command once it is mined or replaced");
      }
    }
  }

  private boolean hasPending(Wallet wallet) throws IOException {
    var mined =
        chain
            .web3j()
            .ethGetTransactionCount(wallet.address(), DefaultBlockParameterName.LATEST)
            .send();
    if (mined.hasError()) {
      throw new IOException(
          "chain " + chain.chainId() + " refused: " + mined.getError().getMessage());
    }
    return mined.getTransactionCount().compareTo(wallet.nonce()) < 0;
  }

  private static Authorization read(AuthorizationFile file) throws IOException {
    Authorization read = Authorization.read(file.path());
    return file.signature().isPresent() ? read.withSignature(file.signature().get()) : read;
  }

  @Override
  public Currency currency() {
    return chain.currency();
  }

  @Override
  public KeyBalance balance(BridgeAddress key) throws IOException {
    BigInteger wei = chain.balance(key.toHex());
    return new KeyBalance(
        wei, BigInteger.ZERO, wei.signum() == 0 && chain.feePerGas().signum() > 0);
  }

  @Override
  public void requireUsable(Consumer<String> warnings) throws IOException {
    ChainPreflight.require(chain, warnings);
  }

  @Override
  public void requireUnused(BridgeAddress key, Consumer<String> progress) throws IOException {
    new KeyReuse(chain, address, progress).requireSafe(key);
  }

  @Override
  public void close() {
    chain.close();
  }
}
