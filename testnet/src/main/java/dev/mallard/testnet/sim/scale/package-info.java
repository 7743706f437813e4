/**
 * Measures the protocol's cost as validator sets grow, with simulator runs over a network that only
 * delays messages. Counts are the same on every machine; wall-clock times are not.
 */
@NullMarked
package dev.mallard.testnet.sim.scale;

import org.jspecify.annotations.NullMarked;
