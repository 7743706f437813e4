/**
 * The destination side of a stream: the state for checking, holding, relaying and fetching bundles
 * ([RECV-1] to [RECV-3], [GC-1] to [GC-3]).
 *
 * <p>An offer is an unverified copy of a bundle from a peer. A bundle is held once it is verified
 * and on disk, or executed by the local chain. Any peer may be Byzantine, so the cheap checks run
 * first, and buffers, broadcasts and fetches all have limits.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.receive;

import org.jspecify.annotations.NullMarked;
