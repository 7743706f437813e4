package dev.mallard.operations.flow.token;

import dev.mallard.operations.family.Deployment;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * How many more transfers from one chain can wait as delayed payouts on another chain. The
 * destination rejects any further transfer that would have to wait, which is then refunded.
 */
public record Slots(RsmId from, RsmId to, long free) {
  /**
   * Returns how many more payouts can be delayed, for each direction between a catalog's chains in
   * which the destination limits their number.
   */
  public static List<Slots> read(TokenCatalog catalog) throws IOException {
    List<Slots> slots = new ArrayList<>();
    for (Deployment to : catalog.chains()) {
      for (Deployment from : catalog.chains()) {
        if (!from.id().equals(to.id())) {
          to.tokenBridge()
              .freeSlots(from.id())
              .ifPresent(free -> slots.add(new Slots(from.id(), to.id(), free)));
        }
      }
    }
    return slots;
  }
}
