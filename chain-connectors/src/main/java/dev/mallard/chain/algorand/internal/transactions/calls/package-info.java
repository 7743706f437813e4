/**
 * Builds the calls of the bridge's applications, without fees, references or a validity window.
 * This package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.transactions.calls;

import org.jspecify.annotations.NullMarked;
