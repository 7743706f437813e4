/** Quotes, the token directory and message details, read from chains of any family. */
@NullMarked
package dev.mallard.operations.flow.guide;

import org.jspecify.annotations.NullMarked;
