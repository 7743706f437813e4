/** Contracts that tests deploy beside a bridge: tokens, routes and stubs. */
@NullMarked
package dev.mallard.testnet.harness.contract;

import org.jspecify.annotations.NullMarked;
