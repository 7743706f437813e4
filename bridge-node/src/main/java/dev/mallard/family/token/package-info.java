/** The family interface for reading a chain's tokens, and the catalog of a bridge's tokens. */
@NullMarked
package dev.mallard.family.token;

import org.jspecify.annotations.NullMarked;
