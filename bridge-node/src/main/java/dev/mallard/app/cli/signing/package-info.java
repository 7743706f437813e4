/** The options that select an account whose key is not on this machine. */
@NullMarked
package dev.mallard.app.cli.signing;

import org.jspecify.annotations.NullMarked;
