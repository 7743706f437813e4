/** Compares the price of messages with the cost of deliveries, and plans changes. */
@NullMarked
package dev.mallard.operations.flow.price;

import org.jspecify.annotations.NullMarked;
