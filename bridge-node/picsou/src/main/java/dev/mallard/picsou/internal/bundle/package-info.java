/**
 * Groups the entries of finalized blocks into bundles and encodes them, identically at every
 * correct replica ([OUT-3]).
 *
 * <p>Bundle boundaries and encoding depend only on the finalized chain and the configured limits.
 * Validators therefore sign the same headers without coordinating, and their attestations combine
 * into one certificate.
 */
@NullMarked
package dev.mallard.picsou.internal.bundle;

import org.jspecify.annotations.NullMarked;
