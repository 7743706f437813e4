/**
 * Reads an Algorand network's streams and token accounts after one round, for audits. It reads
 * boxes instead of past blocks wherever it can, because by default an algod keeps only 1,000
 * blocks.
 */
@NullMarked
package dev.mallard.operations.algorand.audit;

import org.jspecify.annotations.NullMarked;
