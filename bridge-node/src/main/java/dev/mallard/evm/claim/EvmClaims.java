package dev.mallard.evm.claim;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.claim.ClaimChain;
import dev.mallard.family.claim.Claims;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.Optional;

/** The EVM operations for claims, waiting payouts and retries. */
public final class EvmClaims implements Claims {
  @Override
  public ClaimChain open(ChainDescriptor chain, Optional<AccountKey> payer) throws IOException {
    ChainFile file = (ChainFile) chain;
    DeployedChain deployment = new DeployedChain(file, ChainClient.connectChecked(file));
    return new EvmClaimChain(deployment, new Payer(deployment, payer));
  }

  @Override
  public boolean numbersPayouts() {
    return true;
  }
}
