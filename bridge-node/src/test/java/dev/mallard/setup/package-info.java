/** Tests of the files that set up a bridge. */
@NullMarked
package dev.mallard.setup;

import org.jspecify.annotations.NullMarked;
