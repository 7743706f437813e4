/**
 * The plan of a simulator run: its parameters and faults. Plans are generated from a seed, saved as
 * JSON and shrunk.
 */
@NullMarked
package dev.mallard.testnet.sim.plan;

import org.jspecify.annotations.NullMarked;
