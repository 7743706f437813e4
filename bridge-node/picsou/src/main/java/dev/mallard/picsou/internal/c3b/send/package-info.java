/**
 * The source side of a stream: the send window, first transmissions, resend rounds and
 * announcements ([SEND-1] to [SEND-3], [LOSS-2]).
 *
 * <p>Every source replica tracks every bundle in the window, but transmits only those that the
 * schedule assigns to it. Any replica can therefore resend a lost bundle without coordination.
 * Announcements tell the destination which bundles exist, so that it can report a lost bundle even
 * if no later bundle reveals the gap.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.send;

import org.jspecify.annotations.NullMarked;
