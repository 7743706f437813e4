/** Message prices and the cost of deliveries on Algorand. */
@NullMarked
package dev.mallard.operations.algorand.price;

import org.jspecify.annotations.NullMarked;
