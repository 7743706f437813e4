/** Compares the price of messages with the cost of deliveries, and plans changes. */
@NullMarked
package dev.mallard.bridge.price;

import org.jspecify.annotations.NullMarked;
