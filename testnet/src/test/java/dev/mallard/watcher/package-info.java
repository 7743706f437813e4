/** Lets tests with real chains drive the watcher step by step. */
@NullMarked
package dev.mallard.watcher;

import org.jspecify.annotations.NullMarked;
