/** Reads the Inbox's past deliveries and its pending entries. */
@NullMarked
package dev.mallard.operations.algorand.message;

import org.jspecify.annotations.NullMarked;
