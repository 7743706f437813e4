/** Reads a token route's link for the watcher, and tracks its waiting payouts. */
@NullMarked
package dev.mallard.watcher.route;

import org.jspecify.annotations.NullMarked;
