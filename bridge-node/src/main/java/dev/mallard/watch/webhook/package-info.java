/** The connection to the watcher's webhook, and the request formats of paging services. */
@NullMarked
package dev.mallard.watch.webhook;

import org.jspecify.annotations.NullMarked;
