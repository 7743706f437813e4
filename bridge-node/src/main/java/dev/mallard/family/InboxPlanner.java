package dev.mallard.family;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.model.FirstSet;
import java.io.IOException;
import java.math.BigInteger;
import java.util.function.Consumer;

/** Plans one key's calls of the Inbox, and sends nothing. */
public interface InboxPlanner {
  /** Plans the registration of a chain's first validator set. */
  Plan register(Deployment remote, FirstSet set) throws IOException;

  /** Fails with the reason if a ledger with these validators cannot be connected. */
  void requireLedger(NamedTable ledger) throws IOException;

  /** Plans all steps that connect a ledger, whose validator set cannot be verified. */
  Plan connectLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException;

  /**
   * Plans the replacement of a trusted set after its notice ([EPOCH-8]), by the current set of the
   * remote chain. Fails with the reason if that is unsafe, or the chain would refuse it.
   *
   * @param warnings receives the checks that could not be made
   */
  Plan replaceSet(Chains chains, ChainDescriptor remote, Consumer<String> warnings)
      throws IOException;
}
