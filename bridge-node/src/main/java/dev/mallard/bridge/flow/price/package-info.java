/** Compares the price of messages with the cost of deliveries, and plans changes. */
@NullMarked
package dev.mallard.bridge.flow.price;

import org.jspecify.annotations.NullMarked;
