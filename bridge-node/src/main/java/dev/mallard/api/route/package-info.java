/**
 * The REST operations that respond immediately or after a blocking read, as opposed to event
 * streams and long polls.
 */
@NullMarked
package dev.mallard.api.route;

import org.jspecify.annotations.NullMarked;
