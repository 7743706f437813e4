/**
 * Reads message prices and the cost of deliveries on EVM chains. This package sends no
 * transactions.
 */
@NullMarked
package dev.mallard.operations.evm.price;

import org.jspecify.annotations.NullMarked;
