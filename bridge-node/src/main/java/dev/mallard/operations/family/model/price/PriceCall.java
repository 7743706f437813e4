package dev.mallard.operations.family.model.price;

import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import java.util.List;

/**
 * One scheduled change of a stream's message price, with what one account can do to make it or vote
 * for it.
 *
 * @param preparation what an account that may make or vote on the change must do before it can be
 *     planned, such as producing a block on an idle chain
 * @param competing the council's open proposals for the stream's price, if they were searched for
 *     and the account would make a new proposal
 */
public record PriceCall(Change change, List<Plan> preparation, List<Proposal> competing) {

  /** A council's proposal, with its call as text. */
  public record Proposal(long id, String text) {}
}
