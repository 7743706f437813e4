/**
 * Reads token routes for the watcher, and tracks the payouts that wait in them from each source
 * chain.
 */
@NullMarked
package dev.mallard.watcher.route;

import org.jspecify.annotations.NullMarked;
