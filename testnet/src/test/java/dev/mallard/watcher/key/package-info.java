/** Tests the watcher's key against real transaction pools. */
@NullMarked
package dev.mallard.watcher.key;

import org.jspecify.annotations.NullMarked;
