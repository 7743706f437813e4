/** Records which entries and blocks the message index has read, so that it knows its gaps. */
@NullMarked
package dev.mallard.node.store.index.coverage;

import org.jspecify.annotations.NullMarked;
