/** What the watcher reads and remembers of a token route's link. */
@NullMarked
package dev.mallard.watch.route;

import org.jspecify.annotations.NullMarked;
