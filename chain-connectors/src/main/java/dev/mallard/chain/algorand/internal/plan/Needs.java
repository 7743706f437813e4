package dev.mallard.chain.algorand.internal.plan;

import dev.mallard.chain.algorand.internal.tx.References;
import java.util.List;

/**
 * Upper bounds on the resources of calls that cannot be simulated yet. They exclude filler calls.
 *
 * @param references the references that the calls lack; each element goes into one transaction
 * @param budget the opcode cost of the applications, less the budget that their own inner calls add
 *     before it is needed
 * @param logicSignatureBudget the cost of the logic signatures that have fixed arguments
 * @param innerTransactions how many inner transactions the calls issue, at all depths
 * @param innerSurchargedBytes the bytes by which inner transactions exceed their free sizes, such
 *     as 2,048 bytes of arguments
 */
public record Needs(
    List<References> references,
    long budget,
    long logicSignatureBudget,
    int innerTransactions,
    int innerSurchargedBytes) {
  public Needs {
    if (budget < 0
        || logicSignatureBudget < 0
        || innerTransactions < 0
        || innerSurchargedBytes < 0) {
      throw new IllegalArgumentException("a need is negative");
    }
    references = List.copyOf(references);
  }
}
