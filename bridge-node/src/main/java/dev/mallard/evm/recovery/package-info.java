/** Finds entries that an Inbox accepted but the source never sent, and reverses their effects. */
@NullMarked
package dev.mallard.evm.recovery;

import org.jspecify.annotations.NullMarked;
