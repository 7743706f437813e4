/**
 * The messages that peers exchange, and their encoding as length-prefixed frames with hard limits.
 * This package does no network I/O.
 */
@NullMarked
package dev.mallard.wire;

import org.jspecify.annotations.NullMarked;
