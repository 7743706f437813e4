package dev.mallard.evm.port;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.family.RegistryPort;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** Reads the StakeRegistry of an EVM chain. */
record EvmRegistry(DeployedChain chain) implements RegistryPort {
  @Override
  public BigInteger epoch() throws IOException {
    return callView(chain.registry().epoch());
  }

  @Override
  public StakeTable finalSet() throws IOException {
    return chain.finalRegistry().table();
  }

  @Override
  public Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException {
    return RemoteSet.of(chain, epoch);
  }
}
