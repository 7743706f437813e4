/**
 * The value types that C3B transmits: bundles, their headers, attestations, certificates and
 * signatures.
 */
@NullMarked
package dev.mallard.c3b.stream;

import org.jspecify.annotations.NullMarked;
