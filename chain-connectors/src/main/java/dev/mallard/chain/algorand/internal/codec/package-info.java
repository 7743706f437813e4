/**
 * Algorand's basic encodings: canonical msgpack, base32 and hashes. This package is internal and
 * may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.codec;

import org.jspecify.annotations.NullMarked;
