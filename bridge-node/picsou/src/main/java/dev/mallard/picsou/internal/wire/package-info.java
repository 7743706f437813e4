/**
 * The messages that peers exchange, and their encoding as length-prefixed frames with hard limits.
 * This package does no network I/O.
 *
 * <p>All input is untrusted: the decoder checks every length before it allocates, and accepts only
 * one encoding of each message. Later wire versions only add messages, so that nodes of different
 * releases can work together during an upgrade ([WIRE-1]).
 */
@NullMarked
package dev.mallard.picsou.internal.wire;

import org.jspecify.annotations.NullMarked;
