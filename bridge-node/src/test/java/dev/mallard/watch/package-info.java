/** Tests of the watcher. */
@NullMarked
package dev.mallard.watch;

import org.jspecify.annotations.NullMarked;
