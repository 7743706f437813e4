package dev.mallard.evm.client;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.List;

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
  public ChainContracts contracts() {
    return ChainContracts.of(file, chain);
  }

  /** Whether the account has deployed the contracts, and so may set them up. */
  public boolean isAdmin() throws IOException {
    return ChainContracts.isSame(ChainContracts.ask(contracts().outbox().admin()), admin.address());
  }

  /** How many digits of a token, or of the chain's coin, stand behind the point. */
  public int decimals(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      return COIN_DECIMALS;
    }
    BridgedToken any =
        BridgedToken.load(token.toHex(), chain.web3j(), chain.reader(), ChainContracts.UNUSED);
    return ChainContracts.ask(any.decimals()).intValueExact();
  }

  /** Whether the first epoch has begun. */
  public boolean hasEpoch() throws IOException {
    return ChainContracts.ask(contracts().registry().epoch()).signum() > 0;
  }

  /** The present epoch in the last final block. */
  public Registry finalRegistry() throws IOException {
    return new RegistryReader(file.id(), file.registry(), List.of(file.rpc()), chain.profile())
        .read();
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
      finalRegistry();
      return true;
    } catch (IOException notYet) {
      chain.latestBlock(); // throws if the chain is away
      return false;
    }
  }
}
