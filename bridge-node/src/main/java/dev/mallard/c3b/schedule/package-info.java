/**
 * The schedule that assigns each bundle to senders and receivers. Every replica computes it
 * independently, with the same result ([SCHED-1] to [SCHED-5]).
 */
@NullMarked
package dev.mallard.c3b.schedule;

import org.jspecify.annotations.NullMarked;
