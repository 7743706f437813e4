/**
 * The commands for council proposals, for pausing a bridge, and for recovering from a forged
 * message.
 */
@NullMarked
package dev.mallard.cli.governance;

import org.jspecify.annotations.NullMarked;
