/** A node's routine work: releasing payouts, following gas prices, and forecasting its funds. */
@NullMarked
package dev.mallard.node.routine;

import org.jspecify.annotations.NullMarked;
