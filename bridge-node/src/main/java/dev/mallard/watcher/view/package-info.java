/** What a single RPC endpoint shows the watcher. */
@NullMarked
package dev.mallard.watcher.view;

import org.jspecify.annotations.NullMarked;
