/** Reads the price of messages, and compares it with what deliveries cost. Sends nothing. */
@NullMarked
package dev.mallard.evm.price;

import org.jspecify.annotations.NullMarked;
