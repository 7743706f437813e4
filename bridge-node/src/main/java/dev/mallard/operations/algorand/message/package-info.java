/** Finds messages in Algorand's blocks, and among the Inbox's pending entries. */
@NullMarked
package dev.mallard.operations.algorand.message;

import org.jspecify.annotations.NullMarked;
