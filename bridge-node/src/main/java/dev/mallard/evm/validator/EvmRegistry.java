package dev.mallard.evm.validator;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.ChainPreflight;
import dev.mallard.family.validator.AuthorizationFile;
import dev.mallard.family.validator.EpochOutlook;
import dev.mallard.family.validator.Membership;
import dev.mallard.family.validator.ValidatorRegistry;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;

/** The StakeRegistry contract at an address. Closing it closes the client. */
record EvmRegistry(ChainClient chain, BridgeAddress address) implements ValidatorRegistry {
  @Override
  public EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException {
    return OutlookReader.read(address, chain, own);
  }

  @Override
  public Membership membership(
      AccountKey owner, BridgeAddress key, Optional<AuthorizationFile> authorization)
      throws IOException {
    Optional<Authorization> read =
        authorization.isPresent() ? Optional.of(read(authorization.get())) : Optional.empty();
    return new Registration(
        address, AuthorizedOperator.resolve(address, Wallet.open(chain, owner), key, read), key);
  }

  private static Authorization read(AuthorizationFile file) throws IOException {
    Authorization read = Authorization.read(file.path());
    return file.signature().isPresent() ? read.withSignature(file.signature().get()) : read;
  }

  @Override
  public KeyBalance balance(BridgeAddress key) throws IOException {
    BigInteger wei = chain.balance(key.toHex());
    return new KeyBalance(wei, wei.signum() == 0 && chain.feePerGas().signum() > 0);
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
