/** Changes the validator sets of a running local network, and reads the resulting epochs. */
@NullMarked
package dev.mallard.testnet.epochs;

import org.jspecify.annotations.NullMarked;
