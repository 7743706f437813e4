/** Traces a message on its two chains. */
@NullMarked
package dev.mallard.bridge.flow.message;

import org.jspecify.annotations.NullMarked;
