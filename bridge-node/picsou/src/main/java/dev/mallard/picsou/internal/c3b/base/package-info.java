/**
 * Types shared by all parts of the protocol core: parameters, the step clock, invariant checks and
 * peer faults.
 *
 * <p>The core never reads a system clock, and it separates two kinds of failure: a peer fault is
 * counted against that peer, whereas a violated invariant is a bug and stops the stream.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.base;

import org.jspecify.annotations.NullMarked;
