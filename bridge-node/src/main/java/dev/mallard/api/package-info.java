/** The REST API, which connects the operations of the OpenAPI document to the HTTP server. */
@NullMarked
package dev.mallard.api;

import org.jspecify.annotations.NullMarked;
