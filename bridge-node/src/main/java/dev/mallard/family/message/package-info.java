/** Traces a message on its two chains. */
@NullMarked
package dev.mallard.family.message;

import org.jspecify.annotations.NullMarked;
