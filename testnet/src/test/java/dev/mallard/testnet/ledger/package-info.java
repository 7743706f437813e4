/** Tests that run real bridge nodes between RSMs without contracts. */
@NullMarked
package dev.mallard.testnet.ledger;

import org.jspecify.annotations.NullMarked;
