/**
 * The demos and attacks that run on a local network, and the changes of validators that they use.
 */
@NullMarked
package dev.mallard.testnet.scenarios;

import org.jspecify.annotations.NullMarked;
