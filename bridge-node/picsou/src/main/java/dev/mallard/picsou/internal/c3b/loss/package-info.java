/**
 * Loss detection: decides from the content and timing of acknowledgements which bundles are lost
 * ([LOSS-1]).
 *
 * <p>A needless resend costs a transmission and a local broadcast, so a timeout alone never
 * declares a loss. Destination replicas with more stake than may be Byzantine must report the
 * bundle missing after it is overdue. Timeouts adapt to the delays measured for each receiver and
 * for each slow link.
 */
@NullMarked
package dev.mallard.picsou.internal.c3b.loss;

import org.jspecify.annotations.NullMarked;
