/**
 * The destination side of a stream, which verifies, stores, acknowledges and delivers a remote
 * chain's bundles.
 */
@NullMarked
package dev.mallard.picsou.internal.replica.destination;

import org.jspecify.annotations.NullMarked;
