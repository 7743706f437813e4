/**
 * Decides which replica submits which bundles to the destination chain, and when ([DLV-1] to
 * [DLV-4]).
 */
@NullMarked
package dev.mallard.deliver;

import org.jspecify.annotations.NullMarked;
