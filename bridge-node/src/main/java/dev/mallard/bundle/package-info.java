/**
 * Cuts the entries of finalized blocks into bundles and encodes them, identically at every correct
 * replica ([OUT-3]).
 */
@NullMarked
package dev.mallard.bundle;

import org.jspecify.annotations.NullMarked;
