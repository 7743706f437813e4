/**
 * The disk of a simulated replica. It is kept in memory, can crash, fill up and fail reads like a
 * real disk, and runs under the node's own journal and recovery code.
 */
@NullMarked
package dev.mallard.testnet.sim.disk;

import org.jspecify.annotations.NullMarked;
