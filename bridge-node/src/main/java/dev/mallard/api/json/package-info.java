/** The REST API's JSON documents as records, shared by the server and the client. */
@NullMarked
package dev.mallard.api.json;

import org.jspecify.annotations.NullMarked;
