/** The main class, and the support code that only the command line needs. */
@NullMarked
package dev.mallard.cli;

import org.jspecify.annotations.NullMarked;
