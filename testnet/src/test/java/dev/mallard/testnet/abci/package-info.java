/** The CometBFT chain without contracts, as a real program. */
@NullMarked
package dev.mallard.testnet.abci;

import org.jspecify.annotations.NullMarked;
