/**
 * Algorand's chain files, and the adapter through which use cases reach algod. It opens endpoints,
 * checks whether a network can be bridged, searches blocks, and simulates, signs and sends groups.
 */
@NullMarked
package dev.mallard.operations.algorand.client;

import org.jspecify.annotations.NullMarked;
