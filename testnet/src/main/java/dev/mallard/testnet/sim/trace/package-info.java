/**
 * Records the events of a simulator run and computes their digest.
 *
 * <p>Comparing digests shows that two runs were identical, without storing their events. The texts
 * of logged events are hashed too, so rewording one changes the digest. That includes the message
 * of any exception that halts a stream or prevents a node's start.
 */
@NullMarked
package dev.mallard.testnet.sim.trace;

import org.jspecify.annotations.NullMarked;
