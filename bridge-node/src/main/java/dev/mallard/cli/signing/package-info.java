/** The options that select an account whose key is not on this machine. */
@NullMarked
package dev.mallard.cli.signing;

import org.jspecify.annotations.NullMarked;
