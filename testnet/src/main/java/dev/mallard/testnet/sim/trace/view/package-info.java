/**
 * Renders a trace as text or as an SVG sequence diagram.
 *
 * <p>A run has too many events to read one by one, so the views follow each bundle from
 * finalization to execution, and by default only count or omit frequent messages such as acks. They
 * read a finished run and cannot affect it.
 */
@NullMarked
package dev.mallard.testnet.sim.trace.view;

import org.jspecify.annotations.NullMarked;
