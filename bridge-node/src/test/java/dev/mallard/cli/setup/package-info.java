/** Tests of the files that set up a bridge. */
@NullMarked
package dev.mallard.cli.setup;

import org.jspecify.annotations.NullMarked;
