/** Tests of the metrics. */
@NullMarked
package dev.mallard.node.metrics;

import org.jspecify.annotations.NullMarked;
