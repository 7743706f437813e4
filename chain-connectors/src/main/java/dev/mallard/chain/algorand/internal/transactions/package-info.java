/**
 * Builds and signs Algorand transactions and groups, and computes their fees. This package is
 * internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.transactions;

import org.jspecify.annotations.NullMarked;
