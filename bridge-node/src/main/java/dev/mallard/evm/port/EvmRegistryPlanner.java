package dev.mallard.evm.port;

import dev.mallard.chain.TimedWait;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.validator.AuthorizedOperator;
import dev.mallard.evm.validator.KeyReuse;
import dev.mallard.evm.validator.Operator;
import dev.mallard.evm.validator.Registration;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Candidates;
import dev.mallard.family.validator.Authorization;
import dev.mallard.family.validator.BondPlan;
import dev.mallard.family.validator.EpochOutlook;
import dev.mallard.family.validator.Membership;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.web3j.protocol.core.DefaultBlockParameterName;

/** Plans calls of the StakeRegistry of an EVM chain. */
record EvmRegistryPlanner(WritableChain chain) implements RegistryPlanner {
  private static final Duration PENDING_TIMEOUT = Duration.ofMinutes(3);

  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new FirstEpoch(chain, reviewed).plan();
  }

  @Override
  public Membership membership(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException {
    Operator operator =
        AuthorizedOperator.resolve(chain.file().registry(), chain.wallet(), key, authorization);
    return new Membership(
        key,
        operator instanceof AuthorizedOperator authorized
            ? Optional.of(authorized.delegation())
            : Optional.empty());
  }

  @Override
  public void requireUnused(Membership member, Consumer<String> progress) throws IOException {
    if (!registration(member).isRegistered()) {
      new KeyReuse(chain.chain(), chain.file().registry(), progress).requireSafe(member.key());
    }
  }

  @Override
  public boolean hasUnrecordedLoss(Membership member) throws IOException {
    return registration(member).hasUnrecordedLoss();
  }

  @Override
  public BondPlan bondPlan(Membership member, EpochOutlook outlook, BigInteger bond)
      throws IOException {
    return registration(member).bondPlan(outlook, bond);
  }

  @Override
  public Plan join(
      Membership member,
      BridgeSigner signer,
      Endpoint endpoint,
      BigInteger bond,
      Consumer<String> progress)
      throws IOException {
    return registration(member, progress).planJoin(signer, endpoint, bond);
  }

  @Override
  public Plan fund(Membership member, BigInteger balance, Consumer<String> progress)
      throws IOException {
    return registration(member, progress).planFunding(balance);
  }

  @Override
  public Plan leave(Membership member) throws IOException {
    return registration(member).planLeave();
  }

  @Override
  public Plan rotateKey(Membership member, BridgeKey next) throws IOException {
    return registration(member).planKeyRotation(next);
  }

  @Override
  public Plan withdraw(Membership member) throws IOException {
    return registration(member).planWithdrawal();
  }

  private Registration registration(Membership member) {
    return registration(member, _ -> {});
  }

  private Registration registration(Membership member, Consumer<String> progress) {
    Wallet wallet = chain.wallet();
    Operator operator =
        member.delegation().isPresent()
            ? AuthorizedOperator.of(wallet, member.delegation().get())
            : new Operator.Direct(wallet);
    return new Registration(
        chain.file().registry(), operator, member.key(), () -> awaitPending(wallet, progress));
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
            .chain()
            .web3j()
            .ethGetTransactionCount(wallet.address(), DefaultBlockParameterName.LATEST)
            .send();
    if (mined.hasError()) {
      throw new IOException("chain " + chain.id() + " refused: " + mined.getError().getMessage());
    }
    return mined.getTransactionCount().compareTo(wallet.nonce()) < 0;
  }
}
