package dev.mallard.operations.family.model.price;

import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import java.util.List;

/**
 * One step of a price schedule, as one account can contribute to it.
 *
 * @param preparation what an account with a role must do before the change can be planned, such as
 *     producing a block on an idle chain
 * @param competing the council's open proposals for the stream's price, if they were searched for
 *     and the account would make a new one
 */
public record PriceCall(Change change, List<Plan> preparation, List<Proposal> competing) {

  /** A council's proposal, with its call as text. */
  public record Proposal(long id, String text) {}
}
