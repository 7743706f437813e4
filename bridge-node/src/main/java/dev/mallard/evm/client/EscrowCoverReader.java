package dev.mallard.evm.client;

import dev.mallard.family.escrow.EscrowCovers;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.EscrowCover.Holding;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Reads the {@link EscrowCovers} between two EVM chains. */
public record EscrowCoverReader(DeployedChain local, DeployedChain remote) {
  public static EscrowCover withoutFile(DeployedChain local, RsmId remote, List<Holding> escrow)
      throws IOException {
    return new EvmStakeView(local).withoutFile(remote, escrow);
  }

  public EscrowCover read(List<Holding> escrow, Optional<BigDecimal> givenRate) throws IOException {
    return new EscrowCovers(new EvmStakeView(local), new EvmStakeView(remote))
        .read(escrow, givenRate);
  }
}
