package dev.mallard.evm.client;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.config.Amounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;

/** A deployment with the account that sends transactions there. */
public final class ChainEnd extends DeployedChain {
  private final Wallet admin;

  /** Kept because each reading downloads the Outbox's code, which never changes once deployed. */
  private volatile Optional<ContractsVersion> version = Optional.empty();

  public ChainEnd(ChainFile file, ChainClient chain, Wallet admin) {
    super(file, chain);
    this.admin = admin;
  }

  @Override
  public ContractsVersion version() throws IOException {
    Optional<ContractsVersion> known = version;
    if (known.isPresent()) {
      return known.get();
    }
    ContractsVersion read = super.version();
    if (!read.equals(ContractsVersion.UNVERSIONED)) { // also the result before the deployment
      version = Optional.of(read);
    }
    return read;
  }

  /** The account; perhaps not the administrator. */
  public Wallet admin() {
    return admin;
  }

  /** Whether the account has deployed the contracts, and so may set them up. */
  public boolean isAdmin() throws IOException {
    return isSame(ask(outbox().admin()), admin.address());
  }

  /** The decimals of a token; address zero is the native token. */
  public int decimals(BridgeAddress token) throws IOException {
    return token.equals(BridgeAddress.ZERO)
        ? Amounts.NATIVE_DECIMALS
        : ask(token(token).decimals()).intValueExact();
  }

  /** Whether the first epoch has begun. */
  public boolean hasEpoch() throws IOException {
    return ask(registry().epoch()).signum() > 0;
  }

  /**
   * Waits until the first epoch has begun in a final block, from where other chains register it.
   *
   * @throws IOException at the timeout, with the last response
   */
  public void awaitFinalEpoch(TimedWait wait) throws IOException {
    while (true) {
      try {
        Registry _ = finalRegistry();
        return;
      } catch (IOException notYet) {
        if (!wait.pause("waiting until the first epoch of chain " + id() + " is final")) {
          throw new IOException(
              "the first epoch is still not final ("
                  + notYet.getMessage()
                  + "): check that the chain finalizes blocks, then repeat this command",
              notYet);
        }
      }
    }
  }

  /** Whether it has begun in a final block, from where other chains register it. */
  public boolean hasFinalEpoch() throws IOException {
    try {
      finalRegistry();
      return true;
    } catch (IOException notYet) {
      chain().latestBlock(); // throws if the chain is unreachable
      return false;
    }
  }

  /** Steps that the account pays for, and that send no native tokens. */
  public TransactionPlan plan(List<Step> steps) {
    return admin.plan(steps);
  }

  /** The account sends a call and waits for it. */
  public Step.Act transaction(Contract to, RemoteFunctionCall<?> call) {
    return admin.transaction(to, call);
  }
}
