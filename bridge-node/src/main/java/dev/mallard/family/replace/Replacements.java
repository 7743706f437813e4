package dev.mallard.family.replace;

import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A family's operations for replacing a remote validator set after notice ([EPOCH-8]). Each takes a
 * view of one of the family's own chains, which must stay open while a plan runs. Planning fails
 * with a reason if the chain would refuse the call.
 */
public interface Replacements {
  /** Plans the administrator's announcement, which starts the notice. */
  Plan planAnnouncement(Deployment local, AccountKey caller, RsmId remote) throws IOException;

  /** Plans the end of a notice without a replacement. */
  Plan planWithdrawal(Deployment local, AccountKey caller, RsmId remote) throws IOException;

  /**
   * Plans the replacement by the current set of the remote chain, which may be of any family.
   *
   * @param warnings receives the checks that could not be made
   */
  Plan planRenewal(
      Deployment local, AccountKey caller, ChainDescriptor remote, Consumer<String> warnings)
      throws IOException;

  /** Returns whether the chain has slashed one of its own validators. */
  boolean isSlashed(Deployment local, BridgeAddress key) throws IOException;
}
