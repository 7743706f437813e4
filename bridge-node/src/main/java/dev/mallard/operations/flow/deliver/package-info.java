/** Fetches bundles from untrusted nodes, for a delivery from a user's account. */
@NullMarked
package dev.mallard.operations.flow.deliver;

import org.jspecify.annotations.NullMarked;
