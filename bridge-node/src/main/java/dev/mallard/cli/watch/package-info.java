/** The {@code mallard watch} command. */
@NullMarked
package dev.mallard.cli.watch;

import org.jspecify.annotations.NullMarked;
