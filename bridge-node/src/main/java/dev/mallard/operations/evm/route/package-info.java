/** Reads and calls the token routes of an EVM chain. */
@NullMarked
package dev.mallard.operations.evm.route;

import org.jspecify.annotations.NullMarked;
