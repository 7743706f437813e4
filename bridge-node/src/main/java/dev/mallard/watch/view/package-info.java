/** What a single RPC endpoint shows the watcher. */
@NullMarked
package dev.mallard.watch.view;

import org.jspecify.annotations.NullMarked;
