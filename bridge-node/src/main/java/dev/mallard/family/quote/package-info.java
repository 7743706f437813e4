/** Quotes a token transfer from the terms of its source and its destination. */
@NullMarked
package dev.mallard.family.quote;

import org.jspecify.annotations.NullMarked;
