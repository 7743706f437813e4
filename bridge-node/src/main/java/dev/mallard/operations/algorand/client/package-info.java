/**
 * Algorand's chain files, and the adapter through which use cases reach algod. It opens endpoints,
 * probes networks, searches blocks, and simulates, signs and sends groups.
 */
@NullMarked
package dev.mallard.operations.algorand.client;

import org.jspecify.annotations.NullMarked;
