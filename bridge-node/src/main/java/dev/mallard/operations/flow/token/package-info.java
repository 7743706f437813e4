/** The catalog of a bridge's tokens. */
@NullMarked
package dev.mallard.operations.flow.token;

import org.jspecify.annotations.NullMarked;
