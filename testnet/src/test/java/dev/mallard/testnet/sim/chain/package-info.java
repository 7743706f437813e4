/**
 * Tests of the virtual chains. They use two chains, and a simple relayer in place of the bridge
 * nodes.
 */
@NullMarked
package dev.mallard.testnet.sim.chain;

import org.jspecify.annotations.NullMarked;
