/** Traces a message on its two chains. */
@NullMarked
package dev.mallard.bridge.message;

import org.jspecify.annotations.NullMarked;
