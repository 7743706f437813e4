/**
 * Detects a chain's profile and gas price with read-only requests. This package is internal and may
 * change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.probe;

import org.jspecify.annotations.NullMarked;
