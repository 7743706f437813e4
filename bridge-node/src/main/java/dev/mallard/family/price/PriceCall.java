package dev.mallard.family.price;

import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import java.io.IOException;
import java.util.List;

/**
 * One step of a price schedule, as one account can contribute to it.
 *
 * @param preparation what an account with a role must do before the change can be planned, such as
 *     producing a block on an idle chain
 * @param proposals finds the council's open proposals for this stream's price
 */
public record PriceCall(Change change, List<Plan> preparation, Proposals proposals) {
  /** A search for proposals, which may take many requests. */
  @FunctionalInterface
  public interface Proposals {
    /** Returns the open proposals; none without a council. */
    List<Proposal> open() throws IOException;
  }

  /** A council's proposal, with its call as text. */
  public record Proposal(long id, String text) {}
}
