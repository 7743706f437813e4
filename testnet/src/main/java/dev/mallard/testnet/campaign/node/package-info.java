/**
 * The bridge nodes of a fault campaign run, and the simulation that connects them to their chains
 * and to each other.
 *
 * <p>Each node is wired from production classes. Its threads, clocks, disk, signatures and
 * connections are simulated, so that its blocking RPC code runs unchanged and deterministically in
 * virtual time.
 */
@NullMarked
package dev.mallard.testnet.campaign.node;

import org.jspecify.annotations.NullMarked;
