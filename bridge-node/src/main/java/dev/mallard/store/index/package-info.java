/**
 * The message index behind the explorer. No protocol guarantee depends on it, and it has no access
 * to the journal.
 */
@NullMarked
package dev.mallard.store.index;

import org.jspecify.annotations.NullMarked;
