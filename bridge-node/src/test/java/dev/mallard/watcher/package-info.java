/** Tests of the watcher. */
@NullMarked
package dev.mallard.watcher;

import org.jspecify.annotations.NullMarked;
