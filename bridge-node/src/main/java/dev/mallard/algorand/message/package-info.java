/** Finds messages in Algorand's blocks, and among the Inbox's pending entries. */
@NullMarked
package dev.mallard.algorand.message;

import org.jspecify.annotations.NullMarked;
