/** The HTTP server: connections, limits, access, routing and errors. */
@NullMarked
package dev.mallard.api.http;

import org.jspecify.annotations.NullMarked;
