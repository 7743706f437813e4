/** Plans payments and token transfers on Algorand, and finds sent transfers. */
@NullMarked
package dev.mallard.operations.algorand.transfer;

import org.jspecify.annotations.NullMarked;
