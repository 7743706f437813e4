/** Lets tests with real chains drive the watcher step by step. */
@NullMarked
package dev.mallard.watch;

import org.jspecify.annotations.NullMarked;
