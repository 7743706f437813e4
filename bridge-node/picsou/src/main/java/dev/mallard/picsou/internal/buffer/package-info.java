/**
 * Reusable memory for frames and bundle bodies, which live too long and are too large to leave to
 * the garbage collector (docs/adr/0035-bundle-bodies-are-pooled.md).
 */
@NullMarked
package dev.mallard.picsou.internal.buffer;

import org.jspecify.annotations.NullMarked;
