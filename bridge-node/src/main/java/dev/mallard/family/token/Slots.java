package dev.mallard.family.token;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * How many more transfers from one chain another can delay. It rejects further ones, which are
 * refunded.
 */
public record Slots(RsmId from, RsmId to, long free) {
  /** Returns the directions between a catalog's chains that have such a bound. */
  public static List<Slots> read(TokenCatalog catalog) throws IOException {
    List<Slots> slots = new ArrayList<>();
    for (TokenView to : catalog.views()) {
      for (TokenView from : catalog.views()) {
        to.freeSlots(from.id()).ifPresent(free -> slots.add(new Slots(from.id(), to.id(), free)));
      }
    }
    return slots;
  }
}
