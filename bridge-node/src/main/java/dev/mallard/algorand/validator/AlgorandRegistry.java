package dev.mallard.algorand.validator;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.app.BridgeKeyAccount;
import dev.mallard.family.chain.Currency;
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

/** The StakeRegistry application of a deployment. */
record AlgorandRegistry(AlgorandChain chain) implements ValidatorRegistry {
  @Override
  public EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException {
    return RegistrySnapshot.read(chain, own).outlook(own);
  }

  @Override
  public Membership membership(
      AccountKey owner,
      BridgeAddress key,
      Optional<AuthorizationFile> authorization,
      Consumer<String> progress)
      throws IOException {
    if (authorization.isPresent()) {
      throw new IOException(AlgorandValidators.NO_AUTHORIZATIONS);
    }
    return new AlgorandMembership(chain, chain.wallet(owner), key);
  }

  @Override
  public Currency currency() {
    return AlgorandChain.ALGO;
  }

  @Override
  public KeyBalance balance(BridgeAddress key) throws IOException {
    Account account = chain.algod().account(BridgeKeyAccount.address(key));
    return new KeyBalance(
        BigInteger.valueOf(account.spendable()),
        BigInteger.valueOf(account.amount() - account.spendable()),
        account.spendable() < chain.algod().transactionParams().minFee());
  }

  @Override
  public void requireUsable(Consumer<String> warnings) {
    // Connecting has verified the network and the programs, which only a suitable network accepts.
  }

  @Override
  public void requireUnused(BridgeAddress key, Consumer<String> progress) {
    // Attestations name their Outbox, so no other deployment on this network takes them as
    // evidence.
  }

  @Override
  public void close() {}
}
