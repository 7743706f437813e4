/**
 * Encodes ARC-4 method calls, and decodes their arguments, return values and ARC-28 events. This
 * package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.abi;

import org.jspecify.annotations.NullMarked;
