/**
 * The source side of a stream: the send window, first transmissions, resend rounds and
 * announcements ([SEND-1] to [SEND-3], [LOSS-2]).
 */
@NullMarked
package dev.mallard.c3b.send;

import org.jspecify.annotations.NullMarked;
