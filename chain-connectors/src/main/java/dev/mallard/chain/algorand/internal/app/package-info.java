/**
 * Deploys, calls and reads the Outbox, Inbox and StakeRegistry applications. This package is
 * internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.app;

import org.jspecify.annotations.NullMarked;
