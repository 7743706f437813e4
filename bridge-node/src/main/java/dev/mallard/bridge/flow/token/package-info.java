/** The catalog of a bridge's tokens. */
@NullMarked
package dev.mallard.bridge.flow.token;

import org.jspecify.annotations.NullMarked;
