/** The chains of a local network, with one class for each kind. */
@NullMarked
package dev.mallard.testnet.localnet.chain;

import org.jspecify.annotations.NullMarked;
