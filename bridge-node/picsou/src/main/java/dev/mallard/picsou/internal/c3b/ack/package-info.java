/**
 * Acknowledgements: the cumulative ack number p, the phi-list of bundles held beyond p, and the
 * schedules that decide when acks are sent ([ACK-1], [ACK-2]).
 *
 * <p>Acks are cumulative, so a newer one replaces any that were lost, and none is retransmitted.
 * Only p is signed, because source replicas relay it as proof of a quack. The phi-list lets the
 * source detect several losses in one round trip. Acks are paced and backed off, so that no peer
 * can provoke a flood of them.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.ack;

import org.jspecify.annotations.NullMarked;
