/** Server-sent event streams and long polls, which notify clients of changes to messages. */
@NullMarked
package dev.mallard.api.events;

import org.jspecify.annotations.NullMarked;
