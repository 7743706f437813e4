/**
 * The destination side of a stream: the state for checking, holding, relaying and fetching bundles
 * ([RECV-1] to [RECV-3], [GC-1] to [GC-3]).
 */
@NullMarked
package dev.mallard.c3b.receive;

import org.jspecify.annotations.NullMarked;
