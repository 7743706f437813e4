package dev.mallard.family.audit;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;

/** Opens chains for an audit. */
@FunctionalInterface
public interface Audits {
  /** Opens a chain's side of its connection with another. The caller closes it. */
  AuditedChain open(ChainDescriptor chain, RsmId remote) throws IOException;
}
