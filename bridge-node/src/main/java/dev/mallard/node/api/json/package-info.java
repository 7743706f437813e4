/**
 * The REST API's JSON documents as records, shared by the server and the client.
 *
 * <p>Component names are the JSON field names of the OpenAPI document, so renaming one changes the
 * API. Status documents are parsed leniently, because client and node may run different versions.
 */
@NullMarked
package dev.mallard.node.api.json;

import org.jspecify.annotations.NullMarked;
