/** Derives the next steps of a recovery from its facts, and words them. It reads no chain. */
@NullMarked
package dev.mallard.operations.flow.recover;

import org.jspecify.annotations.NullMarked;
