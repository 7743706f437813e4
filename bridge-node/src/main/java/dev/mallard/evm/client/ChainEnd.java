package dev.mallard.evm.client;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.TimedWait;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;

/**
 * One chain of a bridge that is being made.
 *
 * @param admin whoever sends transactions there; perhaps not the administrator
 */
public record ChainEnd(ChainFile file, ChainClient chain, Wallet admin) {
  private static final int COIN_DECIMALS = 18;

  /** Without the account. */
  public DeployedChain deployed() {
    return new DeployedChain(file, chain);
  }

  /** Its contracts. */
  public ContractViews contracts() {
    return ContractViews.of(file, chain);
  }

  /** Whether the account has deployed the contracts, and so may set them up. */
  public boolean isAdmin() throws IOException {
    return ContractViews.isSame(ask(contracts().outbox().admin()), admin.address());
  }

  /** How many digits of a token, or of the chain's coin, stand behind the point. */
  public int decimals(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      return COIN_DECIMALS;
    }
    BridgedToken any = chain.load(BridgedToken::load, token.toHex());
    return ask(any.decimals()).intValueExact();
  }

  /** Whether the first epoch has begun. */
  public boolean hasEpoch() throws IOException {
    return ask(contracts().registry().epoch()).signum() > 0;
  }

  /**
   * Waits until the first epoch has begun in a final block, from where other chains register it.
   *
   * @throws IOException at the timeout, with the last response
   */
  public void awaitFinalEpoch(TimedWait wait) throws IOException {
    while (true) {
      try {
        Registry _ = deployed().finalRegistry();
        return;
      } catch (IOException notYet) {
        if (!wait.pause("waiting until the first epoch of chain " + file.id() + " is final")) {
          throw new IOException(
              "the first epoch is still not final ("
                  + notYet.getMessage()
                  + "): check that the chain finalizes blocks, then repeat this command",
              notYet);
        }
      }
    }
  }

  /** Whether it has begun in a final block, from where other chains take it up. */
  public boolean hasFinalEpoch() throws IOException {
    try {
      deployed().finalRegistry();
      return true;
    } catch (IOException notYet) {
      chain.latestBlock(); // throws if the chain is away
      return false;
    }
  }

  /** Steps that the account pays for, and that send no native tokens. */
  public TransactionPlan plan(List<Step> steps) {
    return new TransactionPlan(chain, admin, BigInteger.ZERO, steps);
  }

  /** The account sends a call and waits for it. */
  public Step.Act transaction(Contract to, RemoteFunctionCall<?> call) {
    return ContractViews.transaction(chain, admin, to, call);
  }
}
