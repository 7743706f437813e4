/**
 * Reads verified blocks, and the Outbox's and the Inbox's state, from one of several algods. This
 * package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.read;

import org.jspecify.annotations.NullMarked;
