package dev.mallard.operations.evm.validator;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** Detects a registered bridge key whose validator has lost its stake in the chain's consensus. */
public final class LostStake {

  private LostStake() {}

  /**
   * Returns whether the stake module gives the key's operator less than the registry's minimum.
   * Returns false with bonds, for an unregistered or tombstoned key, and if the module does not
   * answer.
   */
  public static boolean affects(ChainClient chain, BridgeAddress registryAddress, BridgeAddress key)
      throws IOException {
    ContractViews views = ContractViews.latest(chain);
    StakeRegistryReader registry = new StakeRegistryReader(registryAddress);
    Optional<StakeModule> module = StakeModule.of(views, registry);
    if (module.isEmpty()) {
      return false;
    }
    BridgeAddress operator = views.read(registry.ownerOf(key));
    if (operator.equals(BridgeAddress.ZERO) || operator.equals(StakeRegistryReader.NOBODY)) {
      return false;
    }
    BigInteger minimum = views.read(registry.bondMin()).max(BigInteger.ONE);
    return module
        .get()
        .stakeOf(operator.toHex())
        .filter(stake -> stake.compareTo(minimum) < 0)
        .isPresent();
  }
}
