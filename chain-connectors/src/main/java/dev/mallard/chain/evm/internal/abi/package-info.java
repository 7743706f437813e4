/**
 * Encodes the calls of the bridge contracts, and decodes their results and events. This package is
 * internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.abi;

import org.jspecify.annotations.NullMarked;
