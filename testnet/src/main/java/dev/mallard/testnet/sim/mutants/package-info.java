/**
 * Mutants: deliberate bugs that the simulator must detect, which shows that its checks are
 * effective.
 *
 * <p>A mutant replaces a parameter, an I/O interface or a state machine of the honest nodes, or a
 * rule of the simulated contracts, when the simulator builds them. It may also alter the messages
 * that they receive. Production code therefore has no switch that could enable a bug.
 */
@NullMarked
package dev.mallard.testnet.sim.mutants;

import org.jspecify.annotations.NullMarked;
