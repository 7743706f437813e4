/**
 * The options, output formats and exit codes that the subcommands of {@code mallard} share. The
 * sub-packages hold the commands, grouped by who runs them.
 */
@NullMarked
package dev.mallard.cli.common;

import org.jspecify.annotations.NullMarked;
