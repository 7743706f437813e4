/** The {@code mallard watch} command. */
@NullMarked
package dev.mallard.app.cli.watch;

import org.jspecify.annotations.NullMarked;
