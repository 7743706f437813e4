/** Tests a bridge whose chain crosses the Amsterdam fork, which changes the costs of gas. */
@NullMarked
package dev.mallard.testnet.fork;

import org.jspecify.annotations.NullMarked;
