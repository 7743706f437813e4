package dev.mallard.algorand.claim;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.claim.ClaimChain;
import dev.mallard.family.claim.Claims;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.Optional;

/** Algorand's operations for claims, waiting payouts and retries. */
public final class AlgorandClaims implements Claims {
  @Override
  public ClaimChain open(ChainDescriptor file, Optional<AccountKey> payer) throws IOException {
    AlgorandChain chain = AlgorandChain.connect((AlgorandChainFile) file);
    return new AlgorandClaimChain(new Claimant(chain, chain.tokens(), payer));
  }

  @Override
  public boolean numbersPayouts() {
    return false;
  }
}
