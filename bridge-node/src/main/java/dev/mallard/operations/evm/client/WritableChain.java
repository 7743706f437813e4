package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A deployment together with the wallet that sends transactions to it. */
public final class WritableChain extends DeployedChain {
  private final Wallet wallet;

  /**
   * The contracts version. It is cached because reading it downloads the Outbox's code, which never
   * changes once deployed.
   */
  private volatile Optional<ContractsVersion> version = Optional.empty();

  public WritableChain(ChainFile file, ChainClient chain, Wallet wallet) {
    super(file, chain);
    this.wallet = wallet;
  }

  @Override
  public ContractsVersion version() throws IOException {
    Optional<ContractsVersion> known = version;
    if (known.isPresent()) {
      return known.get();
    }
    ContractsVersion read = super.version();
    if (!read.equals(ContractsVersion.UNVERSIONED)) {
      // UNVERSIONED is never cached, because an Outbox that is not deployed yet gives it too.
      version = Optional.of(read);
    }
    return read;
  }

  /** Returns the wallet that sends transactions, which need not be the administrator's. */
  public Wallet wallet() {
    return wallet;
  }

  /**
   * Returns whether the wallet's account is the Outbox's administrator, and so may configure the
   * contracts.
   */
  public boolean isAdmin() throws IOException {
    return read(outboxReader().admin()).equals(wallet.account());
  }

  /** Returns whether the first epoch has begun. */
  public boolean hasEpoch() throws IOException {
    return read(registryReader().epoch()).signum() > 0;
  }

  /**
   * Returns a transaction plan with the given steps, whose gas the wallet pays. The steps must not
   * transfer native tokens.
   */
  public Plan plan(List<Step> steps) {
    return wallet.plan(steps);
  }

  /** Returns a call from the wallet. */
  public EvmCall transaction(EncodedCall call) {
    return wallet.transaction(call);
  }
}
