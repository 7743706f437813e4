/** Tests of the watcher's key. */
@NullMarked
package dev.mallard.watcher.key;

import org.jspecify.annotations.NullMarked;
