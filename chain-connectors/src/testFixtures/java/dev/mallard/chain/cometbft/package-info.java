/** Gives the tests of other modules access to the CometBFT client. */
@NullMarked
package dev.mallard.chain.cometbft;

import org.jspecify.annotations.NullMarked;
