/** The commands with which an operator creates, runs and inspects a bridge node. */
@NullMarked
package dev.mallard.cli.node;

import org.jspecify.annotations.NullMarked;
