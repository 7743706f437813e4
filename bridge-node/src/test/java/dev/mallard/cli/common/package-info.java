/** Tests of the node's command-line commands. */
@NullMarked
package dev.mallard.cli.common;

import org.jspecify.annotations.NullMarked;
