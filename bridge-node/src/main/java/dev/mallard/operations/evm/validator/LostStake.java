package dev.mallard.operations.evm.validator;

import static dev.mallard.operations.evm.client.ContractViews.callAddressView;
import static dev.mallard.operations.evm.client.ContractViews.callView;

import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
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
    StakeRegistry registry = chain.load(StakeRegistry::load, registryAddress.toHex());
    Optional<StakeModule> module = StakeModule.of(chain, registry);
    if (module.isEmpty()) {
      return false;
    }
    BridgeAddress operator = callAddressView(registry.ownerOf(key.toHex()));
    if (operator.equals(BridgeAddress.ZERO) || operator.equals(RegistryReader.NOBODY)) {
      return false;
    }
    BigInteger minimum = callView(registry.bondMin()).max(BigInteger.ONE);
    return module
        .get()
        .stakeOf(operator.toHex())
        .filter(stake -> stake.compareTo(minimum) < 0)
        .isPresent();
  }
}
