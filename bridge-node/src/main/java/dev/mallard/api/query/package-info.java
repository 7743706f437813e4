/**
 * Runs blocking reads of the message index and the chains off the event loop, within rate and queue
 * limits.
 */
@NullMarked
package dev.mallard.api.query;

import org.jspecify.annotations.NullMarked;
