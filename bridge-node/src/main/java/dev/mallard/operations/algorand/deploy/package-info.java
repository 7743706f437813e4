/** Algorand's operations for probing a chain and deploying the contracts. */
@NullMarked
package dev.mallard.operations.algorand.deploy;

import org.jspecify.annotations.NullMarked;
