/**
 * Reads the StakeRegistry, and performs a validator's duties and misbehaviour reports. This package
 * is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.registry;

import org.jspecify.annotations.NullMarked;
