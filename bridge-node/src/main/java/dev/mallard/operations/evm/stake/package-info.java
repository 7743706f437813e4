/**
 * Finds where a chain keeps its own validators, and reads them through the adapter that makes them
 * the bridge's validators.
 *
 * <p>Each kind of source is a {@link dev.mallard.operations.evm.stake.Source}. {@link
 * dev.mallard.operations.evm.stake.Sources} detects one on a chain, and {@link
 * dev.mallard.operations.evm.stake.StakeModule} is one that a deployed StakeRegistry uses.
 */
@NullMarked
package dev.mallard.operations.evm.stake;

import org.jspecify.annotations.NullMarked;
