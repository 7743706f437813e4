/** The chains of a local network, with one class for each kind. */
@NullMarked
package dev.mallard.testnet.harness.chain;

import org.jspecify.annotations.NullMarked;
