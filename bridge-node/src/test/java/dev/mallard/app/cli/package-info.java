/** Tests of the node's command-line commands. */
@NullMarked
package dev.mallard.app.cli;

import org.jspecify.annotations.NullMarked;
