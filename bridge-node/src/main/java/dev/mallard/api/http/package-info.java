/** The HTTP server: connections, resource limits, access control, routing and error responses. */
@NullMarked
package dev.mallard.api.http;

import org.jspecify.annotations.NullMarked;
