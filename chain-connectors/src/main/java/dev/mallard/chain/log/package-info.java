/**
 * A ledger stored in a file. It is the simplest ledger, and serves as an example for new ones. Each
 * block is one line, and a file lock decides between concurrent writers, so several processes can
 * share the ledger without a server.
 */
@NullMarked
package dev.mallard.chain.log;

import org.jspecify.annotations.NullMarked;
