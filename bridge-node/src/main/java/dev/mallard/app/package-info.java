/** The main class, and what only the command line needs. */
@NullMarked
package dev.mallard.app;

import org.jspecify.annotations.NullMarked;
