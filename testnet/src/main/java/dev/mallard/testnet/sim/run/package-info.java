/**
 * Runs the simulator over ranges of seeds and over mutants, and reports the results.
 *
 * <p>Each run is single-threaded and independent of the others, so runs execute in parallel without
 * affecting their results.
 */
@NullMarked
package dev.mallard.testnet.sim.run;

import org.jspecify.annotations.NullMarked;
