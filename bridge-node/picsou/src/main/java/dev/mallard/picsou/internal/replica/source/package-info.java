/**
 * The source side of a stream, which certifies and sends the local chain's bundles and collects
 * their acks.
 */
@NullMarked
package dev.mallard.picsou.internal.replica.source;

import org.jspecify.annotations.NullMarked;
