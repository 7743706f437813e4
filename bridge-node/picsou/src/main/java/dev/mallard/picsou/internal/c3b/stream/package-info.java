/**
 * The value types that C3B transmits: bundles, their headers, attestations, certificates and
 * signatures.
 *
 * <p>An unverified bundle ({@code OfferedBundle}) and a verified one ({@code CertifiedBundle}) are
 * distinct types, so that code cannot use untrusted content by accident.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.stream;

import org.jspecify.annotations.NullMarked;
