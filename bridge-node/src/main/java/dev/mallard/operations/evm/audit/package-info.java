/**
 * Reads an EVM chain's streams, token accounts and governance at one block, for audits and nodes.
 */
@NullMarked
package dev.mallard.operations.evm.audit;

import org.jspecify.annotations.NullMarked;
