/** Event streams and long polls. */
@NullMarked
package dev.mallard.api.events;

import org.jspecify.annotations.NullMarked;
