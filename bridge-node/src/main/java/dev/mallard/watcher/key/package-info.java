/**
 * The transactions that the watcher sends with its key: pauses, and confirmations that a token
 * route's payouts are genuine.
 */
@NullMarked
package dev.mallard.watcher.key;

import org.jspecify.annotations.NullMarked;
