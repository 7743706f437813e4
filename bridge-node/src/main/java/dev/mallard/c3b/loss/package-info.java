/**
 * Loss detection: decides from the content and timing of acknowledgements which bundles are lost
 * ([LOSS-1]).
 */
@NullMarked
package dev.mallard.c3b.loss;

import org.jspecify.annotations.NullMarked;
