package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.StakeTable;

/**
 * A bundle header certified by a trusted validator set ([CATCH-2]).
 *
 * @param validators the set that certifies the next bundle, which is the new set if this bundle
 *     ends an epoch
 */
public record Checkpoint(BundleHeader header, StakeTable validators) {}
