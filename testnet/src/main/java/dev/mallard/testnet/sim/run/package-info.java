/** Runs the simulator over ranges of seeds and over mutants, and reports the results. */
@NullMarked
package dev.mallard.testnet.sim.run;

import org.jspecify.annotations.NullMarked;
