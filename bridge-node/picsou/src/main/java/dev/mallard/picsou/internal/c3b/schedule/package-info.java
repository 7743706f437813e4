/**
 * The schedule that assigns each bundle to senders and receivers. Every replica computes it
 * independently, with the same result ([SCHED-1] to [SCHED-5]).
 *
 * <p>Work is divided in proportion to stake, and without coordination. A bundle's first pair is the
 * sender and receiver of its first transmission. Its resend order lists the pairs for later
 * attempts, and is long enough to contain a pair of two correct replicas.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.schedule;

import org.jspecify.annotations.NullMarked;
