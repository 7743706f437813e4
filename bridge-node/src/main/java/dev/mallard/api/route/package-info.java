/** The operations that respond at once or after one read. */
@NullMarked
package dev.mallard.api.route;

import org.jspecify.annotations.NullMarked;
