/**
 * Reads and cross-checks a chain's newest and finalized blocks, its Outbox and its Inbox. This
 * package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.read;

import org.jspecify.annotations.NullMarked;
