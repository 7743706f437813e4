/** The explorer's message index. No guarantee depends on it, and it cannot reach the journal. */
@NullMarked
package dev.mallard.store.index;

import org.jspecify.annotations.NullMarked;
