/** The subcommands of {@code mallard}, with their options and output formats. */
@NullMarked
package dev.mallard.app.cli;

import org.jspecify.annotations.NullMarked;
