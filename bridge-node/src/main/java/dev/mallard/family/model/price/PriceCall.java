package dev.mallard.family.model.price;

import dev.mallard.family.model.Change;
import dev.mallard.family.model.Plan;
import java.util.List;

/**
 * One step of a price schedule, as one account can contribute to it.
 *
 * @param preparation what an account with a role must do before the change can be planned, such as
 *     producing a block on an idle chain
 */
public record PriceCall(Change change, List<Plan> preparation) {

  /** A council's proposal, with its call as text. */
  public record Proposal(long id, String text) {}
}
