/** The demo's token transfers on a network with Algorand, and the checks of their balances. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.token;

import org.jspecify.annotations.NullMarked;
