/** The plan of a run: its values and faults, drawn from a seed, saved, read and reduced. */
@NullMarked
package dev.mallard.testnet.sim.plan;

import org.jspecify.annotations.NullMarked;
