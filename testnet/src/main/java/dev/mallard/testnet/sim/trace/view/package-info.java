/** Renders a trace as text or as an SVG sequence diagram. */
@NullMarked
package dev.mallard.testnet.sim.trace.view;

import org.jspecify.annotations.NullMarked;
