/**
 * Reads an Algorand network's streams and token accounts after one round, for audits. Boxes supply
 * all that they can, because an ordinary algod keeps only 1,000 blocks.
 */
@NullMarked
package dev.mallard.operations.algorand.audit;

import org.jspecify.annotations.NullMarked;
