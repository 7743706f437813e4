/**
 * The watcher: it repeats the audit's checks, raises alerts, and pauses payouts on proof of a
 * forgery.
 */
@NullMarked
package dev.mallard.watcher;

import org.jspecify.annotations.NullMarked;
