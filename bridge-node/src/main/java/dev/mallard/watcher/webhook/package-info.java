/** The connection to the watcher's webhook, and the request formats of paging services. */
@NullMarked
package dev.mallard.watcher.webhook;

import org.jspecify.annotations.NullMarked;
