/**
 * Server-sent event streams and long polls, which notify clients of changes to messages.
 *
 * <p>Each waiting client is a watcher. One poller collects the changes that the message index
 * reports, reads each changed message once, and passes it to all interested watchers. The number of
 * index reads therefore does not grow with the number of clients that watch the same messages.
 */
@NullMarked
package dev.mallard.node.api.events;

import org.jspecify.annotations.NullMarked;
