/** A ledger stored in a file. It is the simplest ledger, and serves as an example for new ones. */
@NullMarked
package dev.mallard.chain.log;

import org.jspecify.annotations.NullMarked;
