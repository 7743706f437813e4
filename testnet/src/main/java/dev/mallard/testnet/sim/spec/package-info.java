/**
 * The clauses of docs/internals/PROTOCOL.md that the simulator checks, with their coverage counts
 * and violations.
 *
 * <p>Each check names its clause. A violation thus points to the specification, and a count of zero
 * reveals a clause that no run exercised.
 */
@NullMarked
package dev.mallard.testnet.sim.spec;

import org.jspecify.annotations.NullMarked;
