/** Tests of the watcher's key. */
@NullMarked
package dev.mallard.watch.key;

import org.jspecify.annotations.NullMarked;
