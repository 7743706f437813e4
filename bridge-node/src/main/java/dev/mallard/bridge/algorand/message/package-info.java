/** Finds messages in Algorand's blocks, and among the Inbox's pending entries. */
@NullMarked
package dev.mallard.bridge.algorand.message;

import org.jspecify.annotations.NullMarked;
