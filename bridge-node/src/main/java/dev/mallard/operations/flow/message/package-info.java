/** Traces a message on its two chains. */
@NullMarked
package dev.mallard.operations.flow.message;

import org.jspecify.annotations.NullMarked;
