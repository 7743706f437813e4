/**
 * The plan of a simulator run: its parameters and faults. Plans are generated from a seed, saved as
 * JSON and shrunk.
 *
 * <p>A plan is an immutable value that determines the whole run. A failure can therefore be
 * replayed from a file, even after the generator has changed, and minimized by running simpler
 * plans.
 */
@NullMarked
package dev.mallard.testnet.sim.plan;

import org.jspecify.annotations.NullMarked;
