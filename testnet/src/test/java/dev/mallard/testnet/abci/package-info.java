/** Tests against real processes of the CometBFT chain that has no contracts. */
@NullMarked
package dev.mallard.testnet.abci;

import org.jspecify.annotations.NullMarked;
