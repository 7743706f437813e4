/** Many runs: ranges of seeds, mutants, and what came of them. */
@NullMarked
package dev.mallard.testnet.sim.run;

import org.jspecify.annotations.NullMarked;
