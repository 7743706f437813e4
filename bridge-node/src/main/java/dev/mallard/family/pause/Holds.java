package dev.mallard.family.pause;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;

/** An administrator's renewable hold of payouts, which needs no running pause. */
public interface Holds {
  /**
   * Plans to hold the payouts from a remote chain for up to 7 days.
   *
   * @throws IOException if the chain would refuse the call
   */
  Plan planHold(ChainDescriptor file, AccountKey key, RsmId remote) throws IOException;
}
