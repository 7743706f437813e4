/**
 * Reads the price of messages, and compares it with the cost of deliveries. This package sends no
 * transactions.
 */
@NullMarked
package dev.mallard.evm.price;

import org.jspecify.annotations.NullMarked;
