package dev.mallard.family.escrow;

import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.EscrowCover.Holding;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** What one chain holds in escrow for its connections. */
public interface EscrowView extends StakeView {
  /** Returns the chains to which the Outbox sends. */
  List<BigInteger> destinations() throws IOException;

  /** Returns the escrow of each of these original tokens, in the same order. */
  List<BigInteger> escrow(List<BridgeAddress> tokens, RsmId remote) throws IOException;

  /** Describes the escrow for a chain whose stake cannot be read. */
  default EscrowCover withoutFile(RsmId remote, List<Holding> escrow) throws IOException {
    return new EscrowCover(
        id(), remote, escrow, EscrowCover.Basis.UNKNOWN, Optional.empty(), Optional.empty());
  }
}
