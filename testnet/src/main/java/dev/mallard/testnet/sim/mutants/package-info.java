/**
 * Mutants: deliberate bugs that the simulator must detect, which shows that its checks are
 * effective.
 */
@NullMarked
package dev.mallard.testnet.sim.mutants;

import org.jspecify.annotations.NullMarked;
