/**
 * Aggregates acknowledgements into quacks (quorum acknowledgements, [QUACK-1]).
 *
 * <p>Acks from more stake than may fail include one from a correct replica, which has the bundle on
 * disk. The source can then stop sending the bundle without waiting for the destination chain to
 * execute it. The quack frontier is the number up to which all bundles are quacked.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.quack;

import org.jspecify.annotations.NullMarked;
