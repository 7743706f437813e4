/** Nodes, chains and the network of a run, with fault injection and Byzantine replicas. */
@NullMarked
package dev.mallard.testnet.sim.world;

import org.jspecify.annotations.NullMarked;
