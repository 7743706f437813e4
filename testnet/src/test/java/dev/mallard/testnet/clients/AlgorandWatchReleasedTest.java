package dev.mallard.testnet.clients;

import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.testnet.harness.ReleasedContracts;

/** Watches the Algorand programs of release 0.3.0, and EVM contracts of version 2.0. */
final class AlgorandWatchReleasedTest extends AlgorandWatchTest {
  @Override
  ContractsVersion version() {
    return ReleasedContracts.VERSION_2_0;
  }

  @Override
  Generation generation() {
    return Generation.V0_3_0;
  }
}
