/**
 * Acknowledgements: the cumulative ack number p, the phi-list of bundles held beyond p, and the
 * schedules that decide when acks are sent ([ACK-1], [ACK-2]).
 */
@NullMarked
package dev.mallard.c3b.ack;

import org.jspecify.annotations.NullMarked;
