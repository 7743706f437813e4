/** Holds a command's report, and formats output for terminals. */
@NullMarked
package dev.mallard.text;

import org.jspecify.annotations.NullMarked;
