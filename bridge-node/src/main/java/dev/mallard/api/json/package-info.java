/** The documents of REST as records, for the server and the client. */
@NullMarked
package dev.mallard.api.json;

import org.jspecify.annotations.NullMarked;
