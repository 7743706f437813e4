/**
 * The clauses of docs/PROTOCOL.md that the simulator checks, with their coverage counts and
 * violations.
 */
@NullMarked
package dev.mallard.testnet.sim.spec;

import org.jspecify.annotations.NullMarked;
