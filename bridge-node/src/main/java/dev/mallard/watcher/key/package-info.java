/** The transactions of the watcher's key: pauses, and a route verifier's confirmations. */
@NullMarked
package dev.mallard.watcher.key;

import org.jspecify.annotations.NullMarked;
