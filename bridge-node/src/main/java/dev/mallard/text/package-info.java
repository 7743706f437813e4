/** Formats output for terminals. */
@NullMarked
package dev.mallard.text;

import org.jspecify.annotations.NullMarked;
