/**
 * Decides which replica submits which bundles to the destination chain, and when ([DLV-1] to
 * [DLV-4]).
 *
 * <p>Any replica can deliver, but every duplicate transaction costs a fee. Each run of consecutive
 * bundles, called a turn, is therefore assigned to one replica, in proportion to stake. If its
 * deliveries lag, the next replica takes over. Replicas need not agree on takeovers, because the
 * Inbox executes each entry only once.
 */
@NullMarked
package dev.mallard.picsou.internal.deliver;

import org.jspecify.annotations.NullMarked;
